package history.linear;

/**
 * Operations on one object, numbered in the order of their calls, and what each of them does to it: the sequential specification as a search
 * needs it. A state is a number, and 0 is the first one. Operations that had no effect for sure are not among them.
 */
abstract class Steps {
    static final long ILLEGAL = -1;

    final long[] calls;
    /** {@link Long#MAX_VALUE} of one whose outcome is unknown. */
    final long[] ends;

    Steps(int size) {
        calls = new long[size];
        ends = new long[size];
    }

    final int size() {
        return calls.length;
    }

    /** Whether it must have taken effect. */
    final boolean required(int i) {
        return ends[i] != Long.MAX_VALUE;
    }

    /** The state after operation {@code i} took effect in {@code state}; {@link #ILLEGAL} where it cannot, or its answer would have been another. */
    abstract long next(int i, long state);

    /** Whether it is known to take effect in any state, and to leave the same behind. */
    boolean total(int i) {
        return false;
    }

    /** Whether it is known to change nothing wherever its answer is right. */
    boolean looksOnly(int i) {
        return false;
    }

    /** Whether what was written just before it is seen by nobody. */
    boolean overwrites(int i) {
        return total(i);
    }

    abstract Outlook outlook();
}
