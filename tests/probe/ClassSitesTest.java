package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import probe.ClassSites.Kind;
import probe.ClassSites.Site;

class ClassSitesTest {
    private static final int MAJOR_VERSION = 6;

    static final class Sample {
        final int[] cells = {0};
        int count;

        void add() {
            synchronized (this) {
                count += cells[0];
            }
        }
    }

    private static byte[] bytesOf(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return in.readAllBytes();
        }
    }

    @Test
    void finalFieldsAndTheHandlerOfAMonitorHaveNoSites() throws IOException {
        List<Kind> kinds = ClassSites.of(bytesOf(Sample.class), 0, true).orElseThrow().sites().stream()
                .filter(site -> site.place().contains(".add+"))
                .map(Site::kind)
                .toList();
        assertThat(
                kinds, contains(Kind.SYNCHRONIZATION, Kind.LOAD, Kind.ELEMENT_LOAD, Kind.STORE, Kind.SYNCHRONIZATION));
    }

    @Test
    void aTestFrameworkAndAFutureClassFileAreLeftAlone() throws IOException {
        assertThat(ClassSites.of(bytesOf(Assertions.class), 0, true), is(Optional.empty()));
        byte[] future = ByteBuffer.wrap(bytesOf(Sample.class))
                .putShort(MAJOR_VERSION, Short.MAX_VALUE)
                .array();
        assertThat(ClassSites.of(future, 0, true), is(Optional.empty()));
    }
}
