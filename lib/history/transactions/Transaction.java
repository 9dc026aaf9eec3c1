package history.transactions;

import java.util.List;

/**
 * One attempt of a client, from before its first request to the answer of the last.
 *
 * @param client who does one transaction at a time
 * @param beganNanos {@link System#nanoTime()} before anything of it was sent
 * @param endedNanos when its end was answered, or given up; {@link Long#MAX_VALUE} if neither was seen
 * @param accesses in their order; a read that got no answer is left out, a write that was sent is in
 */
public record Transaction(int client, long beganNanos, long endedNanos, Ending ending, List<Access> accesses) {

    public Transaction {
        accesses = List.copyOf(accesses);
        if (endedNanos < beganNanos)
            throw new IllegalArgumentException("a transaction ends after it begins: " + accesses);
    }
}
