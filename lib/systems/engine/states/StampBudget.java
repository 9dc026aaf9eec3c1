package systems.engine.states;

import com.google.common.base.Stopwatch;

/**
 * Decides whether a warm check shows the recorded inode numbers and times, or those of a copy. Showing them stops the
 * library at each stat, which can halve the speed of one that makes many.
 */
final class StampBudget {
    /** So many stops cost about as much as the start of a second process, and suffice for a replay. */
    private static final long FIRST_CALLS = 20_000;

    /** These take a few percent of a worker's time. */
    private static final long CALLS_PER_SECOND = 500;

    private final Stopwatch age = Stopwatch.createStarted();
    private volatile boolean hasFailure;

    /** Whether a worker that has stopped its library at so many calls may show the stamps again. */
    boolean allows(long stoppedCalls) {
        return hasFailure
                || stoppedCalls < FIRST_CALLS + CALLS_PER_SECOND * age.elapsed().toSeconds();
    }

    /** The failure may depend on the stamps, so its diagnosis and all further checks get them. */
    void noteFailure() {
        hasFailure = true;
    }
}
