package simulation.kernel;

/** A checkpoint cannot hold some state. The message names it in a clause, as in "a lossy disk is mounted". */
public final class NotRestorable extends RuntimeException {
    public NotRestorable(String state) {
        super(state);
    }
}
