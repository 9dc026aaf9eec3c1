package hunt.keys;

import deploy.Deployment;
import driver.KeyValueServer.Client;
import history.linear.Answer;
import history.linear.Outcome;
import hunt.Counterexamples;
import hunt.Round;
import hunt.finding.StoryOperation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Counterexample;
import kit.Inconclusive;
import org.apache.commons.lang3.StringUtils;
import workload.ClientGroup;
import workload.Connector;
import workload.Event;
import workload.LoadShape;
import workload.OpHistory;
import workload.Rhythm;
import workload.Workload;
import workload.WorkloadRunner;

/** Reads and writes of single keys, over the rounds of one cluster (docs/reference/workloads.md). */
public final class KeyWorkload {
    private static final int OLDER_KEYS = 60;
    private static final int LEAN_OLDER_KEYS = 16;
    /** After a round of growth. */
    private static final int MANY_OLDER_KEYS = 300;

    private static final int WRITE_REST_MS = 5;
    private static final int READ_REST_MS = 6;

    private final Case c;
    private final KeyAccess store;
    private final Connector<Client> connector;
    private final List<Integer> nodes;
    private final Abilities abilities;
    /** A sample of the unique keys of earlier rounds, with all their writes. */
    private Map<Key, List<Event<KeyOp, Answer>>> sample = Map.of();

    private boolean hasGrown;

    /** The nodes are those that clients ask. */
    public KeyWorkload(Case c, Deployment deployment, List<Integer> nodes, KeyAccess store) {
        this.c = c;
        this.store = store;
        this.nodes = nodes;
        connector = store.connector();
        abilities = Abilities.probe(c, deployment, nodes, store);
    }

    /** Runs a round without other workloads. */
    public void run(Round round) throws Exception {
        round.run(List.of(in(round)));
    }

    /** Its part of a round. Its keys begin with the round's name and a hyphen. */
    public Workload in(Round round) {
        return new OneRound(round);
    }

    private final class OneRound implements Workload {
        private final Round round;
        private final List<Event<KeyOp, Answer>> older =
                sample.values().stream().flatMap(List::stream).toList();
        private List<Counterexample> differences = List.of();

        OneRound(Round round) {
            this.round = round;
        }

        @Override
        public void prepare(WorkloadRunner runner) {
            round.savesHistory(
                    "history.jsonl",
                    file -> new KeyOperations(older, runner.history()).history().write(file));
            round.offersOperations(() -> new KeyOperations(older, runner.history())
                    .history().operations().stream()
                            .filter(it -> it.outcome() != Outcome.REJECTED)
                            .map(it -> new StoryOperation(
                                    Set.of(it.key()),
                                    Integer.parseInt(StringUtils.getDigits(it.node())),
                                    it.key() + ": " + it.text(),
                                    !it.action().reads(),
                                    it.callNanos(),
                                    it.returnNanos())));
        }

        @Override
        public List<ClientGroup<?>> clients() {
            var mix = new KeyMix(round, abilities, sample.keySet());
            Rhythm rhythm = round.choices().choose("rhythm", Rhythm.values());
            int many = store.saturatingClients();
            return List.of(
                    ClientGroup.writers("writer", connector, nodes, mix::write)
                            .overlapping(rhythm)
                            .restingMs(WRITE_REST_MS)
                            .saturatedBy(many),
                    ClientGroup.readers("reader", connector, nodes, mix::read)
                            .overlapping(rhythm)
                            .restingMs(READ_REST_MS)
                            .saturatedBy(round.load() == LoadShape.GROWTH ? 0 : many / 2));
        }

        @Override
        public void finish(WorkloadRunner runner) {
            var reads = new FinalReads(round, runner, store, abilities, nodes);
            reads.awaitWriteOnEveryNode(() -> stopAtWrongData(reads, runner));
            var answers = new NodeAnswers(c, round, runner, store, abilities);
            boolean hasWritten = new LastWrites(round, runner, connector, answers, reads.servingNode()).run();
            if (hasWritten) reads.awaitWriteOnEveryNode(() -> stopAtWrongData(reads, runner));
            differences = reads.readAll(new KeyOperations(older, runner.history()).writesByKey());
            // other workloads would wait in vain for the diverged node
            if (!differences.isEmpty() && !KeyChecks.isInLedger(c, "replicas.agree"))
                throw new Inconclusive("the replicas have diverged");
            // last, since replicas are compared only on writes that came before the marker
            answers.await(nodes).forEach(reads::awaitRead);
        }

        /** A node with a diverged log often never catches up. The wait for it would delay each replay by its deadline. */
        private void stopAtWrongData(FinalReads reads, WorkloadRunner runner) {
            reads.readFromAnyNode(
                    new KeyOperations(older, runner.history()).writesByKey().keySet());
            Optional<Key> wrong =
                    new KeyChecks(c, round, store, abilities, new KeyOperations(older, runner.history())).wrongKey();
            if (wrong.isEmpty()) return;
            // the story then shows which nodes have the value
            for (int node : nodes) runner.send(connector, node, abilities.get(wrong.get(), true));
            throw new Inconclusive("a node lags, and the history is wrong already");
        }

        @Override
        public void check(Case c, OpHistory history) {
            if (abilities.readsLocally() && (history.isComplete() || !differences.isEmpty()))
                c.check("replicas.agree", differences, Counterexamples.none("the same data on each node"));
            new KeyChecks(c, round, store, abilities, new KeyOperations(older, history)).run();
            hasGrown |= round.load() == LoadShape.GROWTH;
            keepSample(Stream.concat(older.stream(), history.of(KeyOp.class).stream()), round);
        }
    }

    /** Half of the sample stays, so that some keys live as long as the cluster. */
    private void keepSample(Stream<Event<KeyOp, Answer>> events, Round round) {
        int size = round.isLean() ? LEAN_OLDER_KEYS : hasGrown ? MANY_OLDER_KEYS : OLDER_KEYS;
        Map<Key, List<Event<KeyOp, Answer>>> writes = new LinkedHashMap<>();
        events.filter(event -> !event.rejected()).forEach(event -> {
            if (event.op() instanceof KeyOp.Set set && set.key().use() == Key.Use.UNIQUE)
                writes.put(set.key(), new ArrayList<>(List.of(event)));
            else if (event.op() instanceof KeyOp.Delete delete && writes.containsKey(delete.key()))
                writes.get(delete.key()).add(event);
        });
        List<Key> keys = new ArrayList<>(writes.keySet());
        Collections.shuffle(keys, new SplittableRandom(round.seed()));
        sample = keys.stream().collect(Collectors.partitioningBy(sample::containsKey)).values().stream()
                .flatMap(part -> part.stream().limit(size / 2))
                .collect(Collectors.toMap(key -> key, writes::get));
    }
}
