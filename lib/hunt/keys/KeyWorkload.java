package hunt.keys;

import static history.linear.Linearizable.linearizable;

import cluster.Cluster;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployment;
import fault.BreakableNode;
import history.linear.Answer;
import history.linear.Budget;
import history.linear.History;
import history.linear.Linearizability;
import history.linear.Operation;
import history.linear.Outcome;
import hunt.Counterexamples;
import hunt.Requests;
import hunt.Round;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Inconclusive;
import kit.SetupError;

/** The rounds of a hunt on one cluster of a store (docs/hunting.md#workloads). */
public final class KeyWorkload {
    private static final int RECOVERY_SECONDS = 45;
    private static final int OLDER_KEYS = 60;
    private static final Budget BUDGET = new Budget(Duration.ofSeconds(10), 256L << 20);

    private final Case c;
    private final KeyAccess store;
    private final List<Integer> nodes;
    private final Cluster processes;
    private final Duration bound;
    private final Abilities abilities;
    /** A sample of the unique keys of earlier rounds, with all their writes. */
    private Map<String, List<Operation>> older = Map.of();

    /** The nodes are those that clients ask. */
    public KeyWorkload(Case c, Deployment deployment, List<Integer> nodes, KeyAccess store) {
        this.c = c;
        this.store = store;
        this.nodes = nodes;
        processes = new Cluster(
                deployment.nodes().stream().map(BreakableNode::process).toList());
        bound = Duration.ofMillis(
                Math.round(RECOVERY_SECONDS * 1000 * c.options().timeScale()));
        var attempts = new AtomicInteger();
        abilities = Wait.until(
                "the store takes each kind of request",
                bound,
                processes,
                () -> Seen.done(Abilities.probe(store, nodes.get(attempts.getAndIncrement() % nodes.size()))));
    }

    public void run(Round round) {
        Requests requests = Requests.of(c).orElseThrow();
        var recorder = new KeyRecorder(store, abilities.versions(), requests);
        Map<String, List<Operation>> before = older;
        round.savesHistory("history.jsonl", file -> history(before, recorder).write(file));
        try {
            try (var _ = new NodeClients(round, nodes, new KeyMix(recorder, round, abilities, older.keySet()))) {
                round.applyFaults();
                long healed = System.nanoTime();
                Wait.until(
                        "a write is acknowledged after the faults",
                        bound,
                        processes,
                        () -> Seen.when(requests.wasServedSince(healed), recorder.lastError()));
            }
            var reads = new FinalReads(
                    store, recorder, abilities.readsLocally(), processes, bound, nodes, round.damagedNodes());
            reads.awaitWriteOnEveryNode(round.name());
            Map<String, List<Operation>> writes = writesByKey(recorder);
            if (abilities.scans() && abilities.readsLocally()) reads.scan(round.name(), writes.keySet());
            List<String> differences = reads.readAll(writes);
            c.trail().forget();
            if (abilities.readsLocally())
                c.check("replicas.agree", differences, Counterexamples.noneAgainst("the same data on each node"));
        } catch (SetupError | Inconclusive e) {
            // wrong data says more than the crash or the outage that followed it
            if (!Thread.currentThread().isInterrupted()) check(history(recorder));
            throw e;
        }
        check(history(recorder));
        keepSample(writesByKey(recorder), new SplittableRandom(round.seed()));
    }

    private History history(KeyRecorder recorder) {
        return history(older, recorder);
    }

    private static History history(Map<String, List<Operation>> older, KeyRecorder recorder) {
        return new History(Stream.concat(older.values().stream().flatMap(List::stream), recorder.operations().stream())
                .toList());
    }

    private Map<String, List<Operation>> writesByKey(KeyRecorder recorder) {
        return new History(history(recorder).operations().stream()
                        .filter(o -> !o.action().reads() && o.outcome() != Outcome.REJECTED)
                        .toList())
                .byKey();
    }

    /** Half of the sample stays, so that some keys live as long as the cluster. */
    private void keepSample(Map<String, List<Operation>> writes, SplittableRandom random) {
        List<String> keys = new ArrayList<>(writes.keySet());
        keys.removeIf(key ->
                !key.contains(KeyMix.UNIQUE) || writes.get(key).getFirst().batch() != 0);
        Collections.shuffle(keys, random);
        older = keys.stream().collect(Collectors.partitioningBy(older::containsKey)).values().stream()
                .flatMap(part -> part.stream().limit(OLDER_KEYS / 2))
                .collect(Collectors.toMap(key -> key, writes::get));
    }

    private void check(History history) {
        List<String> ofLists = new ArrayList<>();
        List<String> ofVersions = new ArrayList<>();
        List<Operation> registers = new ArrayList<>();
        history.byKey().forEach((key, operations) -> {
            VersionChecker.counterexample(operations, abilities.firstVersion()).ifPresent(ofVersions::add);
            if (key.contains(KeyMix.LIST))
                ListChecker.counterexample(operations).ifPresent(ofLists::add);
            else
                operations.stream()
                        .filter(o -> key.contains(KeyMix.UNIQUE) || !o.client().equals(KeyRecorder.LOCAL))
                        .forEach(o -> registers.add(
                                forLinearizability(o, operations.getFirst().callNanos())));
        });
        if (abilities.operations().contains(KeyOperation.APPEND))
            c.check(
                    "history.appends-apply-once",
                    ofLists,
                    Counterexamples.noneAgainst("each acknowledged append once, in one order"));
        if (abilities.versions())
            c.check(
                    "history.versions-match-writes",
                    ofVersions,
                    Counterexamples.noneAgainst("one version for each write"));
        var checked = new History(registers);
        if (!c.check("history.is-linearizable", Linearizability.judge(store.relax(checked), BUDGET), linearizable())
                && !c.unexpected().isEmpty()) {
            Path file = c.workspace().file("history.jsonl");
            if (!Files.exists(file)) checked.write(file);
        }
    }

    /** A local read may show any earlier state, as if it had begun with the key's history. Versions are checked apart. */
    private static Operation forLinearizability(Operation o, long firstNanos) {
        if (!o.action().reads()) return o;
        long callNanos = o.client().equals(KeyRecorder.LOCAL) ? firstNanos - 1 : o.callNanos();
        return new Operation(
                o.number(),
                o.client(),
                o.node(),
                o.key(),
                o.batch(),
                o.action(),
                o.outcome(),
                Answer.read(o.answer().value()),
                callNanos,
                o.returnNanos());
    }
}
