package simulation.threads;

/**
 * Limits the time for which one step holds the threads of a node. Long holds in many frequent functions would stall
 * the node, so that the faults beside them would meet nothing.
 */
final class HoldBudget {
    /** The budget begins with so many of the longest holds. */
    private static final int INITIAL_HOLDS = 3;
    /** It grows by one part in so many of the time that passes. */
    private static final int PARTS_OF_TIME = 3;
    /** A hold beyond it is this much shorter, and still opens a brief race. */
    private static final int SHORTENING = 32;

    private final long beganNanos;
    private final long initialNanos;
    private long grantedNanos;

    HoldBudget(long beganNanos, long longestNanos) {
        this.beganNanos = beganNanos;
        initialNanos = INITIAL_HOLDS * longestNanos;
    }

    /** Returns the length of a hold that is drawn now. */
    long grant(long nowNanos, long wantedNanos) {
        boolean isSpent = grantedNanos >= initialNanos + (nowNanos - beganNanos) / PARTS_OF_TIME;
        long nanos = isSpent ? wantedNanos / SHORTENING : wantedNanos;
        grantedNanos += nanos;
        return nanos;
    }
}
