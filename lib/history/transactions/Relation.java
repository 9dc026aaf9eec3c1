package history.transactions;

/** Why one event comes before another. With the access that shows it, it is the reason of an edge. */
enum Relation {
    /** A transaction begins before it ends. */
    WITHIN,
    /** On the way from a reason to whom it concerns. */
    ONWARDS,
    /** The other one wrote the object later. */
    WROTE_BEFORE,
    /** The other one read what this one wrote. */
    WAS_READ_BY,
    /** This one read the object without what the other one wrote. */
    READ_BEFORE,
    /** The other one came next in the same client. */
    SAME_CLIENT,
    /** This one had ended when the other one began. */
    ENDED_BEFORE;

    private static final Relation[] ALL = values();
    private static final int BITS = 3;

    long on(int access) {
        return (long) access << BITS | ordinal();
    }

    long reason() {
        return ordinal();
    }

    static Relation of(long reason) {
        return ALL[(int) reason & (1 << BITS) - 1];
    }

    static int access(long reason) {
        return (int) (reason >> BITS);
    }
}
