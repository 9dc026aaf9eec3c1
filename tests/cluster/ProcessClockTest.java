package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** When a process's clock functions may be patched, by the lines of its threads in /proc/PID/task/TID/syscall. */
class ProcessClockTest {
    private static final String IN_A_CALL = "202 0x5610 0x80 0x0 0x0 0x0 0x0 0x7ffc00 0x4700";
    private static final long ENTRY = 0x7f01;

    private static boolean mayPatch(String... lines) {
        return ProcessClock.allStandOutside(
                Stream.of(lines).map(line -> line.split(" ")).toList(), address -> address == ENTRY);
    }

    @Test
    void threadsThatStandElsewhereAllowIt() {
        assertThat(mayPatch(IN_A_CALL, "-1 0x7ffc00 0x4800"), is(true));
    }

    @Test
    void aThreadInThePatchedBytesForbidsIt() {
        assertThat(mayPatch(IN_A_CALL, "-1 0x7ffc00 0x7f01"), is(false));
    }

    @Test
    void aThreadWithoutAProgramCounterForbidsIt() {
        assertThat(mayPatch(IN_A_CALL, "running"), is(false));
        assertThat(mayPatch(IN_A_CALL, ""), is(false));
    }
}
