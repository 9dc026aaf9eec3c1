package hunt.shrinking;

import hunt.steps.Script;
import java.time.Duration;

/** Runs scripts on one back end, in search of one finding. Any other finding that they show counts for the hunt. */
public interface Trials {
    /** What a script has shown. */
    enum Answer {
        FAILED,
        PASSED,
        UNDECIDED;

        static Answer of(boolean hasFailed, boolean hasPassed) {
            if (hasFailed) return FAILED;
            return hasPassed ? PASSED : UNDECIDED;
        }
    }

    /**
     * The time for experiments.
     *
     * @param each how long one experiment goes on starting runs
     * @param endMs the time of the case at which even a run that is under way is broken off
     */
    record Limit(Duration each, long endMs) {
        long lastStartMs(long nowMs) {
            return Math.min(nowMs + each.toMillis(), endMs);
        }
    }

    /** Starts the budget of a shrink. */
    Shrinker.Subject shrinking(Duration budget);

    /** Tries a script a few times, and keeps no files. */
    Answer control(Script script, Limit limit);

    /** Whether the back end has kept further occurrences of the symptom, which may have another cause. */
    default boolean hasRepeats() {
        return false;
    }

    /** Adds a finding to the hunt if the symptom also comes without the faults that the shrunk steps need. */
    default void findSecondCause(Script shrunk, Limit limit) {}
}
