package simulation.process;

import simulation.kernel.Call;
import simulation.kernel.Key;
import simulation.kernel.SimThread;

/**
 * The timed futex waits in which Go's collector polls until all threads have stopped. Beside a held thread they would
 * be most of all calls, so each further timeout comes later. A wake still ends the wait at once.
 */
final class StopPolls {
    private static final long TIMEOUT_NANOS = 100_000;
    private static final long MAX_SLACK_NANOS = 10_000_000;
    private static final Key<Poll> LAST = new Key<>();

    private record Poll(long startedAt, long slack) {
        /** Whether a wait that begins at this time directly follows its timeout. */
        boolean isRepeatedAt(long time) {
            long sinceTimeout = time - (startedAt + TIMEOUT_NANOS + slack);
            return sinceTimeout >= 0 && sinceTimeout < TIMEOUT_NANOS;
        }
    }

    private StopPolls() {}

    /** The time that is added to the relative timeout of a wait. */
    static long slack(Call call, long timeout) {
        if (timeout != TIMEOUT_NANOS) return 0;
        SimThread thread = call.thread();
        Poll last = thread.get(LAST);
        boolean isRepeated = last != null && last.isRepeatedAt(call.startedAt());
        long slack = isRepeated ? Math.min(2 * last.slack() + TIMEOUT_NANOS, MAX_SLACK_NANOS) : 0;
        thread.set(LAST, new Poll(call.startedAt(), slack));
        return slack;
    }
}
