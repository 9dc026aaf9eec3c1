package kit;

/** How much a failed evaluation of a check says. */
enum Claim {
    MUST,
    /** As {@link #MUST}, by a server that had a limited time for it. */
    IN_TIME,
    /** As {@link #IN_TIME}, by a server that had the CPU time for it. */
    STALLED,
    /** A recommendation of the contract: a failure is a warning. */
    SHOULD,
    /** Nothing, as the machine was starved ({@link Starved}). */
    UNDECIDED
}
