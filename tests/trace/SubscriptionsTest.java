package trace;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {
    private static final int KILL = 62;
    private static final int CHDIR = 80;

    /** Notes the number of each call, and the signal of a kill. */
    private record Notes(List<SyscallRule> syscalls, List<String> seen) implements TraceListener {
        Notes(SyscallRule... rules) {
            this(List.of(rules), new CopyOnWriteArrayList<>());
        }

        @Override
        public void syscallEntered(Syscall call) {
            seen.add(call.number() == KILL ? "signal " + call.intArgument(1) : "call " + call.number());
        }
    }

    @Test
    void eachListenerGetsOnlyTheCallsThatItAskedForAndEachOnce() throws IOException, InterruptedException {
        assumeTrue(Tracer.supportsPlatform(), "needs Linux on x86-64");
        var folders = new Notes(SyscallRule.always(CHDIR));
        var odd = new Notes(new SyscallRule(KILL, 1, 1));
        var foursAndEights = new Notes(new SyscallRule(KILL, 1, 4), new SyscallRule(KILL, 1, 8));
        var nothing = new Notes();
        var shell = new ProcessBuilder("sh", "-c", "kill -17 $$; cd /; kill -28 $$"); // it ignores both signals

        Process traced = TracedProcess.start(shell, List.of(folders, odd, foursAndEights, nothing));

        assertThat(traced.waitFor(), is(0));
        assertThat(folders.seen, contains("call " + CHDIR));
        assertThat(odd.seen, contains("signal 17"));
        assertThat(foursAndEights.seen, contains("signal 28"));
        assertThat(nothing.seen, is(List.of()));
    }
}
