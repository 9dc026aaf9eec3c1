package hunt.keys;

import cluster.Wait.Seen;
import driver.KeyValueServer.Client;
import history.linear.Answer;
import history.linear.Operation;
import hunt.Round;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import kit.Counterexample;
import kit.Patience;
import kit.SetupError;
import workload.Caller;
import workload.ClientGroup;
import workload.Event;
import workload.Generator;
import workload.LoadShape;
import workload.NodeErrors;
import workload.OpHistory;
import workload.WorkloadRunner;

/** After the faults of a round: a write must reach every node, and then each key is read. */
final class FinalReads {
    private static final int READERS = 4;
    /** Concurrent reads share the messages by which a leader confirms its role, so each costs fewer system calls. */
    private static final int BATCHED_READERS = 32;
    /** Beyond so many keys, one that no scan covers is read from a single node. */
    private static final int MAX_COMPARED_KEYS = 3000;

    private static final int MAX_DIFFERENCES = 2;
    private static final int ANSWERS_OF_A_STALL = 50;
    /** For writes that were still pending when the clients stopped. */
    private static final Duration SETTLING = Duration.ofSeconds(2);

    private final Round round;
    private final WorkloadRunner runner;
    private final KeyAccess store;
    private final Abilities abilities;
    private final boolean locally;
    private final List<Integer> nodes;
    private final Set<Integer> damaged;
    private final List<Integer> readable = new ArrayList<>();
    private final List<Map<String, Answer>> scans = new CopyOnWriteArrayList<>();
    private final List<Counterexample> differences = new CopyOnWriteArrayList<>();
    private final AtomicInteger markers = new AtomicInteger();
    private volatile int serving;

    FinalReads(Round round, WorkloadRunner runner, KeyAccess store, Abilities abilities, List<Integer> nodes) {
        this.round = round;
        this.runner = runner;
        this.store = store;
        this.abilities = abilities;
        this.nodes = nodes;
        locally = abilities.readsLocally();
        damaged = round.damagedNodes();
    }

    /** The action runs before a long wait for a node that lags. */
    void awaitWriteOnEveryNode(Runnable onLag) {
        readable.clear();
        Key key = atAnyNode("a write is acknowledged", node -> {
                    var marker = new Key(Key.prefix(round) + "marker-" + markers.incrementAndGet(), Key.Use.REGISTER);
                    return runner.send(store.connector(), node, new KeyOp.Set(marker, "healed"));
                })
                .key();
        long applied = locally ? 0 : store.applied(nodes.get(serving)).orElse(0);
        for (int node : nodes) {
            if (!damaged.contains(node)) awaitMarker(node, key, applied, onLag);
            else if (hasValue(Patience.lastWhile(read -> !hasValue(read), SETTLING, () -> readMarker(node, key))))
                readable.add(node);
        }
    }

    /** The node that has answered last. */
    int servingNode() {
        return nodes.get(serving);
    }

    private Event<KeyOp.Get, Answer> readMarker(int node, Key key) {
        return runner.send(store.connector(), node, abilities.get(key, locally));
    }

    /** A node that answers read after read is not starved, so it is stalled unless it reports progress. */
    private void awaitMarker(int node, Key key, long applied, Runnable onLag) {
        if (locally && !hasValue(Patience.lastWhile(read -> !hasValue(read), SETTLING, () -> readMarker(node, key))))
            onLag.run();
        var answers = new AtomicInteger();
        var appliedEarlier = new AtomicReference<OptionalLong>();
        try {
            round.await("node " + node + " has a write that was acknowledged after the faults", () -> {
                Event<KeyOp.Get, Answer> read = readMarker(node, key);
                if (hasValue(read)) return Seen.done(readable.add(node));
                if (read.ok() && answers.incrementAndGet() == ANSWERS_OF_A_STALL / 2)
                    appliedEarlier.set(store.applied(node));
                // a follower may take no reads
                boolean caughtUp =
                        !locally && read.rejected() && store.applied(node).orElse(applied) >= applied;
                return Seen.when(
                        caughtUp,
                        read.ok() ? operations(List.of(read)).getFirst().text() : NodeErrors.describe(read));
            });
        } catch (SetupError e) {
            boolean stalled = e.isTimeout()
                    && answers.get() >= ANSWERS_OF_A_STALL
                    && store.applied(node).equals(appliedEarlier.get());
            throw stalled ? e.asStall() : e;
        }
    }

    private static boolean hasValue(Event<KeyOp.Get, Answer> read) {
        return read.ok() && read.result().value() != null;
    }

    private static List<Operation> operations(List<Event<KeyOp.Get, Answer>> reads) {
        return new KeyOperations(List.of(), new OpHistory(List.copyOf(reads), false))
                .history()
                .operations();
    }

    /** Returns the operation that succeeded. */
    private <O extends KeyOp> O atAnyNode(String what, IntFunction<Event<O, Answer>> request) {
        return round.await(what, () -> {
            int first = serving;
            var errors = new NodeErrors();
            for (int i = 0; i < nodes.size(); i++) {
                int index = (first + i) % nodes.size();
                Event<O, Answer> done = request.apply(nodes.get(index));
                if (done.ok()) {
                    serving = index;
                    return Seen.done(done.op());
                }
                errors.add(done);
            }
            return Seen.notYet(errors.describe());
        });
    }

    void awaitRead(Key key) {
        atAnyNode("a read is answered", node -> runner.send(store.connector(), node, abilities.get(key, false)));
    }

    /** Reads these keys once from a node that serves, for as long as it does. */
    void readFromAnyNode(Set<Key> keys) {
        runner.runOnce(ClientGroup.background(
                "final-reader", store.connector(), List.of(nodes.get(serving)), caller -> {
                    long end = System.nanoTime() + SETTLING.toNanos();
                    for (Key key : keys)
                        if (System.nanoTime() > end
                                || !caller.send(abilities.get(key, false)).ok()) return;
                }));
    }

    /** Reads the keys with these writes. Returns the first ones on which replicas differ. */
    List<Counterexample> readAll(Map<Key, List<Operation>> writesByKey) {
        if (abilities.scans() && locally)
            runner.runOnce(ClientGroup.readers("scanner", store.connector(), readable, this::scan));
        List<Key> keys = List.copyOf(writesByKey.keySet());
        var next = new AtomicInteger();
        Generator<Client> reader = caller -> {
            for (int i = next.getAndIncrement(); i < keys.size(); i = next.getAndIncrement())
                if (differences.size() < MAX_DIFFERENCES) {
                    boolean compares = caller.dice().random().nextInt(keys.size()) < MAX_COMPARED_KEYS;
                    read(caller, keys.get(i), writesByKey.get(keys.get(i)), compares);
                }
        };
        runner.runOnce(ClientGroup.readers("final-reader", store.connector(), nodes, reader)
                .count(readersFor(keys.size())));
        if (abilities.scans() && locally && readable.size() > 1)
            RevisionWorkloads.lastingRanges(round).forEach(this::compareRange);
        return differences;
    }

    private int readersFor(int keys) {
        if (round.isLean() && !locally && nodes.size() > 1) return Math.clamp(keys, READERS, BATCHED_READERS);
        return round.load() == LoadShape.LIGHT || round.isLean() ? READERS : store.saturatingClients() / 2;
    }

    private void compareRange(String parent) {
        if (!differences.isEmpty()) return;
        var comparison = new RangeComparison(round, runner, store, readable);
        Patience.lastWhile(Optional::isPresent, SETTLING, () -> comparison.difference(parent))
                .ifPresent(differences::add);
    }

    private void scan(Caller<Client> caller) {
        var scan = caller.send(new KeyOp.Scan(Key.prefix(round), abilities.versions()));
        // the node has at least the marker, and empty scans would agree on every key
        if (scan.ok() && !scan.result().isEmpty()) scans.add(scan.result());
    }

    private void read(Caller<Client> caller, Key key, List<Operation> writes, boolean compares) {
        List<Answer> copies = scans.stream()
                .filter(_ -> key.name().startsWith(Key.prefix(round)))
                .map(scan -> scan.getOrDefault(key.name(), Answer.absent()))
                .toList();
        if (differ(copies) || (compares && copies.size() < readable.size())) copies = compareCopies(caller, key);
        if (copies.size() > 1) round.checked("keys compared between nodes", 1);
        if (!suffice(copies, writes)) atAnyNode("a read is answered", node -> get(caller, node, key, false));
    }

    private List<Answer> compareCopies(Caller<Client> caller, Key key) {
        var reads = Patience.lastWhile(all -> differ(answers(all)), SETTLING, () -> copiesOf(caller, key));
        if (differ(answers(reads)))
            differences.add(KeyAnomaly.of(
                    "diverged replicas", operations(reads), "Each of these nodes has applied a later write."));
        return answers(reads);
    }

    private static List<Answer> answers(List<Event<KeyOp.Get, Answer>> reads) {
        return reads.stream().map(Event::result).toList();
    }

    /** Ordinary reads that differ are a matter for the linearizability check. */
    private boolean differ(List<Answer> copies) {
        return locally && !copies.stream().allMatch(copy -> copy.equals(copies.getFirst()));
    }

    /** Local reads may lag, so they stand for a final read only if they show the key's only write. */
    private boolean suffice(List<Answer> copies, List<Operation> writes) {
        if (copies.isEmpty()) return false;
        String written = writes.getFirst().action().written();
        return !locally
                || (writes.size() == 1
                        && Objects.equals(written, copies.getFirst().value()));
    }

    private List<Event<KeyOp.Get, Answer>> copiesOf(Caller<Client> caller, Key key) {
        return readable.stream()
                .map(node -> round.<Event<KeyOp.Get, Answer>>await("node " + node + " answers a read", () -> {
                    Event<KeyOp.Get, Answer> read = get(caller, node, key, locally);
                    return read.ok() || !locally || damaged.contains(node)
                            ? Seen.done(read)
                            : Seen.notYet(NodeErrors.describe(read));
                }))
                .filter(Event::ok)
                .toList();
    }

    private Event<KeyOp.Get, Answer> get(Caller<Client> caller, int node, Key key, boolean ownState) {
        caller.moveTo(node);
        return caller.send(abilities.get(key, ownState));
    }
}
