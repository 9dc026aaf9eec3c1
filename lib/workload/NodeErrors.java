package workload;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * The latest error of each node, for the message of a wait that timed out. The latest of all is often a follower's
 * redirect, while only the leader's names the cause.
 */
public final class NodeErrors {
    private final SequencedMap<Integer, Event<? extends Op<?, ?>, ?>> byNode = new LinkedHashMap<>();

    public synchronized void add(Event<? extends Op<?, ?>, ?> failed) {
        byNode.putFirst(failed.node(), failed);
    }

    /** Forgets the other errors, which a fault may explain. */
    synchronized void keepOnlyLatest() {
        while (byNode.size() > 1) byNode.pollLastEntry();
    }

    /** Each distinct error once, the latest first. Empty if there was none. */
    public synchronized String describe() {
        Map<String, String> byError = new LinkedHashMap<>();
        byNode.values().forEach(failed -> byError.putIfAbsent(errorOf(failed), describe(failed)));
        return String.join("; ", byError.values());
    }

    public static String describe(Event<? extends Op<?, ?>, ?> failed) {
        return failed.op().operation() + " on node " + failed.node() + ": " + errorOf(failed);
    }

    private static String errorOf(Event<?, ?> failed) {
        return failed.error().isEmpty() ? String.valueOf(failed.result()) : failed.error();
    }
}
