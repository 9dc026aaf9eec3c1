package simulation.threads;

import java.time.Duration;
import simulation.kernel.Clock;
import simulation.kernel.Key;
import simulation.kernel.SimThread;

/**
 * The function entries that a Java thread has reported without any other call between them. A long series is a spin,
 * which the spin limit misses, since each report is a call. The thread is then suspended for growing periods.
 */
final class EntryLoop {
    private static final Key<EntryLoop> KEY = new Key<>();
    private static final int FREE_REPORTS = 256;
    private static final long STEP_NANOS = 5_000;
    private static final long MAX_NANOS = Duration.ofMillis(1).toNanos();

    private long lastCall;
    private long reports;

    private EntryLoop() {}

    static void noteReport(SimThread thread, Clock clock) {
        if (thread.get(KEY) == null) thread.set(KEY, new EntryLoop());
        EntryLoop loop = thread.get(KEY);
        loop.reports = thread.calls() == loop.lastCall + 1 ? loop.reports + 1 : 1;
        loop.lastCall = thread.calls();
        if (loop.reports <= FREE_REPORTS) return;
        Holds.suspend(thread.tracee(), clock, Math.min((loop.reports - FREE_REPORTS) * STEP_NANOS, MAX_NANOS));
    }
}
