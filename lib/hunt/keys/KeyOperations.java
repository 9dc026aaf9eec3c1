package hunt.keys;

import history.linear.Action;
import history.linear.Answer;
import history.linear.History;
import history.linear.Operation;
import history.linear.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import workload.Event;
import workload.OpHistory;

/** The events of a round as operations on single keys, which the checkers take. */
final class KeyOperations {
    private final Map<Key, List<Operation>> byKey = new LinkedHashMap<>();
    private final BitSet local = new BitSet();
    private int count;

    KeyOperations(List<Event<KeyOp, Answer>> older, OpHistory history) {
        older.forEach(this::add);
        history.of(KeyOp.class).forEach(this::add);
        history.ok(KeyOp.Scan.class).forEach(this::addScan);
    }

    private void add(Event<KeyOp, Answer> event) {
        if (!event.ok() && !event.op().writes()) return;
        Map<Key, Action> actions = event.op().actions();
        long batch = actions.size() > 1 ? count + 1 : 0;
        boolean locally = event.op() instanceof KeyOp.Get get && get.locally();
        actions.forEach((key, action) -> add(event, key, batch, action, event.result(), locally));
    }

    private void add(Event<?, ?> event, Key key, long batch, Action action, Answer answer, boolean locally) {
        local.set(count, locally);
        byKey.computeIfAbsent(key, _ -> new ArrayList<>())
                .add(new Operation(
                        count++,
                        locally ? "a local read" : event.client(),
                        "node " + event.node(),
                        key.name(),
                        batch,
                        action,
                        event.outcome(),
                        answer,
                        event.callNanos(),
                        event.returnNanos()));
    }

    /** A scan is a local read of each key that was used or found. */
    private void addScan(Event<KeyOp.Scan, Map<String, Answer>> scan) {
        Map<String, Key> keys = new HashMap<>();
        scan.result().keySet().forEach(name -> keys.put(name, new Key(name, Key.Use.UNIQUE)));
        byKey.keySet().forEach(key -> keys.put(key.name(), key));
        keys.forEach((name, key) -> {
            if (name.startsWith(scan.op().prefix()))
                add(scan, key, 0, new Action.Get(), scan.result().getOrDefault(name, Answer.absent()), true);
        });
    }

    /** The reads of scans come last. */
    Map<Key, List<Operation>> byKey() {
        return byKey;
    }

    /** The writes that may have taken effect. */
    Map<Key, List<Operation>> writesByKey() {
        Map<Key, List<Operation>> writes = new LinkedHashMap<>();
        byKey.forEach((key, all) -> writes.put(
                key,
                all.stream()
                        .filter(o -> !o.action().reads() && o.outcome() != Outcome.REJECTED)
                        .toList()));
        writes.values().removeIf(List::isEmpty);
        return writes;
    }

    /** Whether it read a node's own state, which may lag. */
    boolean isLocal(Operation read) {
        return local.get(read.number());
    }

    History history() {
        return new History(byKey.values().stream().flatMap(List::stream).toList());
    }
}
