package hunt.planning;

/**
 * Decides the length of a simulated run by its system calls. Unlike its CPU time, these are the same in each replay.
 *
 * @param startCalls those until its cluster was ready
 */
record RunLength(long startCalls) {
    private static final int USUAL_FAULTS = 50;
    /** Beyond these, a run does with fewer faults, since each replay repeats it. */
    private static final long USUAL_CALLS = 250_000;
    /** A run goes on until its start is one part in so many of its calls. */
    private static final int START_SHARE = 5;

    boolean isReached(long faults, long calls) {
        return calls >= START_SHARE * startCalls && (faults >= USUAL_FAULTS || calls >= USUAL_CALLS);
    }
}
