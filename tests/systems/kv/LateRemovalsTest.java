package systems.kv;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LateRemovalsTest {
    private record Failing(IOException error, boolean reusesIds) implements Reconfiguration {
        @Override
        public void remove(int via, int node) throws IOException {
            throw error;
        }

        @Override
        public void add(int via, int node) {
            throw new UnsupportedOperationException();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true, true, [3]", "false, true, false, []", "true, false, false, []"})
    void onlyARemovalThatMayStillArriveIsSettled(boolean wasSent, boolean reusesIds, boolean isOpen, String expected) {
        IOException error = wasSent ? new IOException("503") : new ConnectException();
        var removals = new LateRemovals(new Failing(error, reusesIds), Duration.ZERO);
        assertThrows(IOException.class, () -> removals.remove(1, 3));
        assertThat(removals.areOpen(), is(isOpen));

        List<Integer> settled = new ArrayList<>();
        removals.settle(settled::add);

        assertThat(settled.toString(), is(expected));
        assertThat(removals.areOpen(), is(false));
    }
}
