package hunt.execution;

/** The requests that a wait needs in a lean round. */
enum Demand {
    /** A write now and then. */
    TRICKLE,
    /** Status requests, until a node claims to lead. */
    LEADER,
    /** Status requests to the nodes that are behind. */
    CATCH_UP,
    /** Attempts at one write. */
    WRITE,
    /** Regular writes and reads, which lead a server to the place of an armed fault. */
    WRITES_MEANWHILE,
    /** As {@link #WRITES_MEANWHILE}, for a wait whose end is signalled. */
    EVENT,
    /** Writes without a rest. */
    MANY_WRITES;

    boolean needsWrites() {
        return this != TRICKLE && this != LEADER && this != CATCH_UP;
    }
}
