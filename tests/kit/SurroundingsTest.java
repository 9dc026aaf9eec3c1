package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks on which nothing may be started, as hardened machines mount them. */
class SurroundingsTest {
    private static final Path NOEXEC = noexec();

    @TempDir
    Path checkout;

    /** Linux mounts /dev/shm, /run or /proc so; where it lets this user write to none of them, there is nothing to try. */
    private static Path noexec() {
        return Stream.of("/dev/shm", "/run", "/run/user/" + System.getProperty("user.name"))
                .map(Path::of)
                .filter(Files::isWritable)
                .filter(folder -> !Surroundings.runsPrograms(folder))
                .findFirst()
                .orElse(null);
    }

    @Test
    void programsAreInTheCheckout() {
        assertThat(Surroundings.programs(new Repository(checkout)), is(checkout.resolve(".cache/native")));
    }

    @Test
    void aCheckoutThatCannotBeWrittenToHasThemElsewhere() throws Exception {
        Files.writeString(checkout.resolve(".cache"), "no folder");
        Path elsewhere = Surroundings.programs(new Repository(checkout));
        assertThat(elsewhere.getFileName().toString(), startsWith("casebook-native-"));
        Leftovers.deleteTree(elsewhere);
    }

    @Test
    void whereNothingMayBeStartedItIsSaid() throws Exception {
        assumeTrue(NOEXEC != null, "no disk here is mounted noexec and can be written to");
        Files.writeString(checkout.resolve(".cache"), "no folder");
        String before = System.setProperty("java.io.tmpdir", NOEXEC.toString());
        try {
            assertThat(
                    assertThrows(SetupError.class, () -> Surroundings.programs(new Repository(checkout)))
                            .getMessage(),
                    allOf(containsString("noexec"), containsString("TMPDIR")));
        } finally {
            System.setProperty("java.io.tmpdir", before);
            Leftovers.entries(NOEXEC).stream()
                    .filter(f -> f.getFileName()
                            .toString()
                            .equals("casebook-native-" + ProcessHandle.current().pid()))
                    .forEach(Leftovers::deleteTree);
        }
    }
}
