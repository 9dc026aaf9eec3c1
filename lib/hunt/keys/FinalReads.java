package hunt.keys;

import cluster.Wait;
import cluster.Wait.Seen;
import history.linear.Operation;
import history.linear.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import kit.Patience;
import kit.SetupError;
import kit.Together;

/** After the faults of a round: a write must reach every node, and then each key is read from each. */
final class FinalReads {
    private static final int READERS = 4;
    private static final int MAX_DIFFERENCES = 2;
    private static final int ANSWERS_OF_A_STALL = 50;
    /** For writes that were still pending when the clients stopped. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private final KeyAccess store;
    private final KeyRecorder recorder;
    private final boolean locally;
    private final Wait.Server cluster;
    private final Duration bound;
    private final List<Integer> nodes;
    private final Set<Integer> damaged;
    private final List<Integer> readable = new ArrayList<>();
    private final List<Map<String, Operation>> scans = new ArrayList<>();
    private volatile int serving;

    FinalReads(
            KeyAccess store,
            KeyRecorder recorder,
            boolean locally,
            Wait.Server cluster,
            Duration bound,
            List<Integer> nodes,
            Set<Integer> damaged) {
        this.store = store;
        this.recorder = recorder;
        this.locally = locally;
        this.cluster = cluster;
        this.bound = bound;
        this.nodes = nodes;
        this.damaged = damaged;
    }

    void awaitWriteOnEveryNode(String round) {
        var attempts = new AtomicInteger();
        String key = atAnyNode(
                        "a write is acknowledged",
                        node -> recorder.set(node, round + "-marker-" + attempts.incrementAndGet(), "healed"))
                .key();
        long applied = locally ? 0 : store.applied(nodes.get(serving)).orElse(0);
        for (int node : nodes) {
            if (damaged.contains(node)) {
                if (hasValue(
                        Patience.lastWhile(read -> !hasValue(read), SETTLING, () -> recorder.get(node, key, locally))))
                    readable.add(node);
                continue;
            }
            awaitMarker(node, key, applied);
        }
    }

    /** A node that answers read after read is not starved, so it is stalled unless it reports progress. */
    private void awaitMarker(int node, String key, long applied) {
        var answers = new AtomicInteger();
        var appliedEarlier = new AtomicReference<OptionalLong>();
        try {
            Wait.until("node " + node + " has a write that was acknowledged after the faults", bound, cluster, () -> {
                Operation read = recorder.get(node, key, locally);
                if (hasValue(read)) return Seen.done(readable.add(node));
                if (read.ok() && answers.incrementAndGet() == ANSWERS_OF_A_STALL / 2)
                    appliedEarlier.set(store.applied(node));
                // a follower may take no reads
                boolean caughtUp = !locally
                        && read.outcome() == Outcome.REJECTED
                        && store.applied(node).orElse(applied) >= applied;
                return Seen.when(caughtUp, read.ok() ? read.text() : recorder.lastError());
            });
        } catch (SetupError e) {
            boolean stalled = e.isTimeout()
                    && answers.get() >= ANSWERS_OF_A_STALL
                    && store.applied(node).equals(appliedEarlier.get());
            throw stalled ? e.asStall() : e;
        }
    }

    private static boolean hasValue(Operation read) {
        return read.ok() && read.answer().value() != null;
    }

    private Operation atAnyNode(String what, IntFunction<Operation> request) {
        return Wait.until(what, bound, cluster, () -> {
            int first = serving;
            for (int i = 0; i < nodes.size(); i++) {
                int index = (first + i) % nodes.size();
                Operation done = request.apply(nodes.get(index));
                if (!done.ok()) continue;
                serving = index;
                return Seen.done(done);
            }
            return Seen.notYet(recorder.lastError());
        });
    }

    /** Spares {@link #readAll} the keys of this round on which all nodes agree. */
    void scan(String round, Collection<String> keys) {
        scans.addAll(Together.atOnce(readable.size(), i -> recorder.scan(readable.get(i), round + "-", keys)));
    }

    /** Reads the keys with these writes. Returns the first ones on which replicas differ. */
    List<String> readAll(Map<String, List<Operation>> writesByKey) {
        List<String> keys = List.copyOf(writesByKey.keySet());
        List<String> differences = new CopyOnWriteArrayList<>();
        Together.share(READERS, keys.size(), i -> {
            if (differences.size() >= MAX_DIFFERENCES) return;
            String key = keys.get(i);
            List<Operation> copies = scans.stream()
                    .map(scan -> scan.get(key))
                    .filter(Objects::nonNull)
                    .toList();
            if (copies.size() < readable.size() || differ(copies))
                copies = Patience.lastWhile(this::differ, SETTLING, () -> copiesOf(key));
            if (differ(copies))
                differences.add(Counterexample.of(
                        "diverged replicas", copies, "Each of these nodes has applied a later write."));
            if (!suffice(copies, writesByKey.get(key)))
                atAnyNode("a read is answered", node -> recorder.get(node, key, false));
        });
        return differences;
    }

    /** Ordinary reads that differ are a matter for the linearizability check. */
    private boolean differ(List<Operation> copies) {
        return locally && copies.stream().map(Operation::answer).distinct().count() > 1;
    }

    /** Local reads may lag, so they stand for a final read only if they show the key's only write. */
    private boolean suffice(List<Operation> copies, List<Operation> writes) {
        if (copies.isEmpty()) return false;
        String value = copies.getFirst().answer().value();
        Operation write = writes.getFirst();
        return !locally || (writes.size() == 1 && Objects.equals(write.action().written(), value));
    }

    private List<Operation> copiesOf(String key) {
        return readable.stream()
                .map(node -> Wait.until("node " + node + " answers a read", bound, cluster, () -> {
                    Operation read = recorder.get(node, key, locally);
                    return read.ok() || !locally || damaged.contains(node)
                            ? Seen.done(read)
                            : Seen.<Operation>notYet(recorder.lastError());
                }))
                .filter(Operation::ok)
                .toList();
    }
}
