package workload;

import history.linear.Outcome;
import org.apache.commons.lang3.StringUtils;

/**
 * An operation with its outcome.
 *
 * @param index in the order of the calls, from 0
 * @param result null unless the operation returned
 * @param error empty unless the operation threw
 * @param returnNanos {@link Long#MAX_VALUE} while it is pending
 */
public record Event<O, R>(
        int index,
        String client,
        int node,
        O op,
        Outcome outcome,
        R result,
        String error,
        long callNanos,
        long returnNanos) {
    private static final int MAX_RESULT_CHARS = 200;

    public boolean ok() {
        return outcome == Outcome.OK;
    }

    /** Whether it certainly had no effect. */
    public boolean rejected() {
        return outcome == Outcome.REJECTED;
    }

    /** Whether it was acknowledged before the other one began. */
    public boolean before(Event<?, ?> other) {
        return ok() && returnNanos < other.callNanos;
    }

    Event<O, R> ended(Outcome how, R returned, String thrown) {
        return new Event<>(index, client, node, op, how, returned, thrown, callNanos, System.nanoTime());
    }

    @Override
    public String toString() {
        String end = switch (outcome) {
            case OK -> result == null ? "" : " = " + StringUtils.abbreviate(result.toString(), MAX_RESULT_CHARS);
            case REJECTED -> " (rejected)";
            case UNKNOWN -> " (outcome unknown)";
        };
        return op + end + " on node " + node + " by " + client;
    }
}
