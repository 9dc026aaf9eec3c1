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

    /** Starts the budget of a shrink. */
    Shrinker.Subject shrinking(Duration budget);

    /** Tries a script a few times, by the given time of the case, and keeps no files. */
    Answer control(Script script, long endMs);

    /** Whether the back end has kept further occurrences of the symptom, which may have another cause. */
    default boolean hasRepeats() {
        return false;
    }

    /** Adds a finding to the hunt if the symptom also comes without the faults that the shrunk steps need. */
    default void findSecondCause(Script shrunk, long endMs) {}
}
