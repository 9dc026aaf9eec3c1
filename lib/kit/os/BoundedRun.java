package kit.os;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import kit.Patience;
import kit.Unchecked;
import kit.cleanup.Lifeline;

/** One run of a tool, of which no process outlives its limit, an interrupt, or this JVM. */
public final class BoundedRun {
    private BoundedRun() {}

    /** Returns the exit code; nothing where the tool was killed at the limit. */
    public static OptionalInt of(ProcessBuilder tool, Duration limit) throws IOException {
        Process process = Lifeline.get().start(tool);
        try {
            boolean ended = Unchecked.get(() -> Patience.ends(process, limit));
            return ended ? OptionalInt.of(process.exitValue()) : OptionalInt.empty();
        } finally { // an interrupt does not end this wait, so nothing writes to its files afterwards
            if (process.isAlive())
                ProcessTable.withDescendants(process.toHandle()).forEach(ProcessHandle::destroyForcibly);
            process.onExit().completeOnTimeout(process, 5, TimeUnit.SECONDS).join();
        }
    }
}
