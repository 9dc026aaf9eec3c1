package systems.engine.states;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Chooses the warm checks in which a library sees the recorded inode numbers and times, in place of those of a copy.
 * That stops it at each stat, which can halve the speed of a library that makes many.
 */
final class StampSample {
    /** So many stops cost about as much as the start of a second process, and suffice for a replay. */
    private static final long FREE_CALLS = 20_000;

    private static final int CHECKS_PER_SAMPLE = 16;

    private final AtomicLong checks = new AtomicLong();
    private volatile boolean hasFailure;

    /** Counts a check by a worker whose process was stopped at so many calls. */
    boolean includesCheck(long stoppedCalls) {
        return hasFailure || stoppedCalls < FREE_CALLS || checks.incrementAndGet() % CHECKS_PER_SAMPLE == 0;
    }

    /** The failure may depend on the stamps, so its diagnosis and all further checks get them. */
    void noteFailure() {
        hasFailure = true;
    }
}
