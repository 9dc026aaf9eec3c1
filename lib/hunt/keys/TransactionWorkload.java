package hunt.keys;

import cluster.Wait.Seen;
import driver.KeyValueServer.Client;
import driver.kv.Change;
import driver.kv.Range;
import driver.kv.Transaction;
import hunt.Round;
import hunt.keys.Violations.Clause;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import kit.Case;
import kit.Symptom;
import search.Dice;
import workload.Caller;
import workload.ClientGroup;
import workload.Event;
import workload.LoadShape;
import workload.Op;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/**
 * Conditional transactions and range reads on a few keys (docs/reference/watches.md). Their revisions claim a serial
 * order, so the checker needs no search: the order must agree with real time, and explain every answer.
 */
final class TransactionWorkload implements Workload {
    private static final Clause REVISIONS = new Clause("revision.never-decreases", "revisions in the order of time");
    private static final Clause SNAPSHOT = new Clause("range.is-a-snapshot", "the keys as of one revision");
    private static final Clause CONDITIONS =
            new Clause("transaction.obeys-conditions", "a commit exactly if all conditions hold");

    private static final int KEYS = 8;
    private static final int HOT_KEYS = 2;
    private static final int SATURATING_WRITERS = 8;
    private static final int REST_MS = 15;
    private static final int PAST_REVISIONS = 200;

    /** The first change puts a unique value, and each deletion has a condition on its key. */
    record Transact(Map<String, Long> expected, List<Change> changes) implements Op.Write<Client, Transaction.Result> {
        @Override
        public Transaction.Result send(Client client) throws Exception {
            return client.transact(new Transaction(expected, changes, null));
        }

        @Override
        public List<String> requiredFeatures() {
            List<String> features = new ArrayList<>(featuresOf(changes));
            if (!expected.isEmpty()) features.add("transact with conditions");
            return features;
        }
    }

    record ReadRange(Range range) implements Op.Read<Client, Range.Result> {
        @Override
        public Range.Result send(Client client) throws Exception {
            return client.readRange(range);
        }

        @Override
        public List<String> requiredFeatures() {
            if (range.revision() > 0) return List.of("read-range at a past revision");
            return List.of(range.limit() > 0 ? "read-range with a limit" : operation());
        }

        @Override
        public List<String> servedFeatures(Range.Result result) {
            return range.revision() > 0 && range.revision() == result.revision() ? List.of() : requiredFeatures();
        }
    }

    private final Round round;
    private final RevisionedStore store;
    private final boolean readsPast;
    private final Range all;
    private final List<String> keys;
    private final AtomicLong highest;
    private final long highestBefore;
    private final AtomicLong values = new AtomicLong();
    /** The revision that each key was last seen with, for conditions that often hold. */
    private final Map<String, Long> lastSeen = new ConcurrentHashMap<>();

    /** All rounds of a cluster share the highest revision that a client has seen. */
    TransactionWorkload(Round round, RevisionedStore store, boolean readsPast, AtomicLong highest) {
        this.round = round;
        this.store = store;
        this.readsPast = readsPast;
        this.highest = highest;
        highestBefore = highest.get();
        all = Range.below(RevisionWorkloads.rangedParent(round));
        keys = IntStream.range(0, round.load() == LoadShape.HOT_KEY ? HOT_KEYS : KEYS)
                .mapToObj(i -> all.from() + "k" + i)
                .toList();
    }

    static List<String> featuresOf(List<Change> changes) {
        List<String> features = new ArrayList<>(List.of("transact"));
        if (changes.size() > 1) features.add("transact with several changes");
        if (changes.stream().anyMatch(Change::deletes)) features.add("transact with a deletion");
        return features;
    }

    @Override
    public List<ClientGroup<?>> clients() {
        return List.of(
                ClientGroup.writers("transactor", store.connector(), store.nodes(), this::transact)
                        .impatient()
                        .restingMs(REST_MS)
                        .saturatedBy(SATURATING_WRITERS),
                ClientGroup.readers("range-reader", store.connector(), store.nodes(), this::read)
                        .restingMs(REST_MS),
                store.compactor().clients(store, this::pastRevision));
    }

    private void transact(Caller<Client> caller) {
        Dice dice = caller.dice();
        Map<String, Change> changes = new LinkedHashMap<>();
        Map<String, Long> expected = new TreeMap<>();
        do {
            String key = dice.oneOf(keys);
            boolean deletes = !changes.isEmpty() && dice.chance(40);
            changes.putIfAbsent(key, deletes ? Change.delete(key) : Change.put(key, "v" + values.incrementAndGet()));
            if (deletes) expected.put(key, lastSeen.getOrDefault(key, 0L));
        } while (dice.chance(60));
        while (dice.chance(50))
            expected.computeIfAbsent(dice.oneOf(keys), key -> dice.chance(10) ? 0 : lastSeen.getOrDefault(key, 0L));
        var sent = caller.send(new Transact(expected, List.copyOf(changes.values())));
        if (!sent.ok() || !sent.result().committed()) return;
        long revision = sent.result().revision();
        highest.accumulateAndGet(revision, Math::max);
        changes.forEach((key, change) -> lastSeen.put(key, change.deletes() ? 0 : revision));
    }

    private void read(Caller<Client> caller) {
        Dice dice = caller.dice();
        Range range = all;
        if (dice.chance(50)) {
            int from = dice.between(0, keys.size() - 2);
            range = new Range(keys.get(from), keys.get(dice.between(from + 1, keys.size() - 1)), dice.between(0, 3), 0);
        }
        long compacted = store.compactor().oldest();
        if (readsPast && dice.chance(50))
            range = range.at(dice.chance(25) ? Math.max(0, compacted + dice.between(-1, 1)) : pastRevision(dice));
        caller.send(new ReadRange(range));
    }

    private long pastRevision(Dice dice) {
        return Math.max(store.compactor().oldest(), highest.get() - dice.between(0, dice.between(0, PAST_REVISIONS)));
    }

    @Override
    public void finish(WorkloadRunner runner) {
        store.awaitAtAnyNode("a range is read", node -> {
            var read = runner.send(store.connector(), node, new ReadRange(all));
            return Seen.when(read.ok(), read.error());
        });
    }

    @Override
    public void check(Case c, OpHistory history) {
        var checker = new Checker(history);
        var reads = history.ok(ReadRange.class);
        var transactions = history.ok(Transact.class);
        reads.forEach(checker::checkRead);
        transactions.forEach(checker::checkConditions);
        checker.checkRevisions();
        checker.violations.report(c, REVISIONS, SNAPSHOT, CONDITIONS);
        round.checked("transactions", transactions.size());
        round.checked("range reads", reads.size());
        if (readsPast)
            round.checked(
                    "reads at a revision",
                    reads.stream().filter(it -> it.op().range().revision() > 0).count());
    }

    private static Symptom symptom(String anomaly, Event<?, ?> event) {
        return KeyAnomaly.symptom(anomaly).onNode(event.node());
    }

    /** An answer's place in the serial order. */
    private record Position(Event<?, ?> event, long revision, boolean commits) {}

    private final class Checker {
        private final Violations violations = new Violations();
        private final List<Position> positions = new ArrayList<>();
        private final Map<String, NavigableMap<Long, Change>> versions = new HashMap<>();
        /** The versions, as deletions at their revision, that a transaction of unknown outcome may have deleted. */
        private final Set<Change> maybeDeleted = new HashSet<>();
        /** The time from which a transaction of unknown outcome may have changed each key. */
        private final Map<String, Long> uncertainSince = new HashMap<>();

        Checker(OpHistory history) {
            keys.forEach(key -> versions.put(key, new TreeMap<>(Map.of(Long.MIN_VALUE, Change.delete(key)))));
            Map<Change, Long> readAt = new HashMap<>();
            for (var read : history.ok(ReadRange.class)) {
                positions.add(new Position(read, read.result().revision(), false));
                read.result().entries().forEach(entry -> readAt.putIfAbsent(entry.at(0), entry.revision()));
            }
            for (var sent : history.of(Transact.class)) {
                if (sent.ok()) {
                    positions.add(new Position(
                            sent, sent.result().revision(), sent.result().committed()));
                    if (sent.result().committed())
                        commit(sent.op(), sent.result().revision());
                } else if (!sent.rejected()) {
                    sent.op().changes().stream()
                            .filter(readAt::containsKey)
                            .findFirst()
                            .ifPresentOrElse(put -> commit(sent.op(), readAt.get(put)), () -> leaveOpen(sent));
                }
            }
        }

        private void commit(Transact transaction, long revision) {
            transaction.changes().forEach(change -> versions.get(change.key()).put(revision, change.at(revision)));
        }

        private void leaveOpen(Event<Transact, ?> sent) {
            for (Change change : sent.op().changes()) {
                uncertainSince.putIfAbsent(change.key(), sent.callNanos());
                if (change.deletes())
                    maybeDeleted.add(change.at(sent.op().expected().get(change.key())));
            }
        }

        private Change versionAt(String key, long revision) {
            return versions.get(key).floorEntry(revision).getValue();
        }

        private boolean mayBeAbsent(Change version) {
            return version.deletes()
                    || maybeDeleted.contains(Change.delete(version.key()).at(version.revision()));
        }

        void checkRead(Event<ReadRange, Range.Result> read) {
            Range range = read.op().range();
            long revision =
                    range.revision() > 0 ? range.revision() : read.result().revision();
            List<Change> entries = read.result().entries();
            List<Change> expected = keys.stream()
                    .filter(range::contains)
                    .map(key -> versionAt(key, revision))
                    .filter(version -> !mayBeAbsent(version) || entries.contains(version))
                    .limit(range.limit() == 0 ? keys.size() : range.limit())
                    .toList();
            if (!entries.isEmpty()) violations.examined(SNAPSHOT);
            if (!entries.equals(expected))
                violations.add(
                        SNAPSHOT,
                        symptom(range.revision() > 0 ? "wrong past keys" : "wrong keys", read)
                                .atKey(range.from()),
                        range + " at node " + read.node() + ": it has " + entries + ", but revision " + revision
                                + " has " + expected);
        }

        void checkConditions(Event<Transact, Transaction.Result> sent) {
            boolean committed = sent.result().committed();
            long revision = sent.result().revision() - (committed ? 1 : 0);
            boolean mayFail = false;
            for (var condition : sent.op().expected().entrySet()) {
                Change version = versionAt(condition.getKey(), revision);
                long expected = condition.getValue();
                boolean holds = expected == (version.deletes() ? 0 : version.revision());
                if (committed) violations.examined(CONDITIONS);
                if (committed && !holds && !(expected == 0 && mayBeAbsent(version)))
                    violations.add(
                            CONDITIONS,
                            symptom("false condition", sent).atKey(version.key()),
                            sent + ": it followed " + version);
                mayFail |= !holds || uncertainSince.getOrDefault(version.key(), Long.MAX_VALUE) < sent.returnNanos();
            }
            if (!committed && !mayFail)
                violations.add(CONDITIONS, symptom("needless failure", sent), sent + ": all conditions held");
        }

        void checkRevisions() {
            positions.sort(Comparator.comparingLong(it -> it.event().callNanos()));
            var running = new PriorityQueue<Position>(
                    Comparator.comparingLong(it -> it.event().returnNanos()));
            Set<Long> taken = new HashSet<>();
            long reached = highestBefore;
            Object witness = "an earlier round";
            for (Position next : positions) {
                while (!running.isEmpty() && running.peek().event().before(next.event())) {
                    Position ended = running.remove();
                    if (ended.revision() > reached) witness = ended.event();
                    reached = Math.max(reached, ended.revision());
                }
                if (next.commits()) violations.examined(REVISIONS);
                if (next.revision() < reached + (next.commits() ? 1 : 0))
                    violations.add(
                            REVISIONS,
                            symptom("old revision", next.event()),
                            next.event() + ": it has " + next.revision() + " after " + reached + " in " + witness);
                else if (next.commits() && !taken.add(next.revision()))
                    violations.add(
                            REVISIONS,
                            symptom("reused revision", next.event()),
                            next.event() + ": another commit has it, too");
                running.add(next);
            }
        }
    }
}
