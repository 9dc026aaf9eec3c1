package hunt.simulated;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The real time of the runs under way. Ctrl-C must not turn one that has stalled into a PASS. */
final class RunAges {
    /** A run is slow after one part in so many of its limit. */
    private static final int SLOW_SHARE = 3;

    private final LongSupplier clockMs;
    private final Map<String, Long> beganMs = new ConcurrentHashMap<>();
    private volatile long longestMs;

    RunAges(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    <T> T measure(String run, Supplier<T> work) {
        beganMs.put(run, clockMs.getAsLong());
        try {
            return work.get();
        } finally {
            ended(clockMs.getAsLong() - beganMs.remove(run));
        }
    }

    private synchronized void ended(long ageMs) {
        longestMs = Math.max(longestMs, ageMs);
    }

    /** Describes the oldest run, if it is slow and has outlasted all that have ended. */
    Optional<String> stalled(Duration limit) {
        long nowMs = clockMs.getAsLong();
        return beganMs.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .filter(run -> nowMs - run.getValue() > Math.max(longestMs, limit.toMillis() / SLOW_SHARE))
                .map(run -> run.getKey() + " has taken " + (nowMs - run.getValue()) / 1000 + " s");
    }
}
