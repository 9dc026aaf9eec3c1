package history.linear;

/**
 * One attempt of a client on an object that has a {@link Model}.
 *
 * @param node the node that was asked, as people name it
 * @param answer null where there is none, or where it tells only that the action was carried out
 * @param callNanos {@link System#nanoTime()} before the request was sent
 * @param returnNanos when the answer was there, or the client gave up; {@link Long#MAX_VALUE} if neither was seen
 */
public record Invocation<A, R>(
        String client, String node, A action, Outcome outcome, R answer, long callNanos, long returnNanos) {

    public Invocation {
        if (returnNanos < callNanos) throw new IllegalArgumentException("an operation ends after it begins: " + action);
        if (outcome != Outcome.OK && answer != null)
            throw new IllegalArgumentException("only an operation that is OK has an answer: " + action);
    }

    /** The last moment at which it can take effect: of one whose outcome is unknown there is none. */
    long endNanos() {
        return outcome == Outcome.OK ? returnNanos : Long.MAX_VALUE;
    }
}
