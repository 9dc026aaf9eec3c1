package hunt.keys;

import cluster.Wait.Seen;
import driver.KeyValueServer.Client;
import driver.kv.Change;
import driver.kv.Notification;
import driver.kv.Transaction;
import driver.kv.Watch;
import driver.kv.WatchSession;
import hunt.Round;
import hunt.keys.Violations.Clause;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import kit.Case;
import kit.Patience;
import kit.Symptom;
import kit.Unchecked;
import search.Choices;
import search.Dice;
import workload.Caller;
import workload.ClientGroup;
import workload.Connector;
import workload.Event;
import workload.Generator;
import workload.LoadControl;
import workload.LoadShape;
import workload.Op;
import workload.OpHistory;
import workload.Workload;
import workload.WorkloadRunner;

/** Writers change a tree of keys, and each watch must get its part of their changes (docs/reference/watches.md). */
final class WatchWorkload implements Workload {
    private static final Clause COMPLETE = new Clause("watch.is-complete", "no gap in the events of a watch");
    private static final Clause ORDERED = new Clause("watch.is-ordered", "events in the order of their revisions");
    private static final Clause UNIQUE = new Clause("watch.is-unique", "each event once");
    private static final Clause GENUINE = new Clause("watch.matches-writes", "only changes of the watched keys");
    private static final Clause ATOMIC = new Clause("watch.is-atomic", "the events of a revision together");
    private static final Clause RESUMABLE = new Clause("watch.is-resumable", "a start at any revision that is kept");
    private static final Clause PROGRESS = new Clause("watch.progress-is-true", "progress only after its events");

    private static final String RESUMED = "resumed watches";

    private static final int WRITERS = 3;
    /** Each write becomes many events, which the history keeps. */
    private static final int MAX_FAST_WRITES = 4000;

    private static final int KEYS_PER_WRITER = 3;
    private static final int WATCHERS = 5;
    private static final int MAX_WATCHES = 6;
    private static final int MAX_POLLED = 500;
    private static final int PATIENT_POLLS = 25;
    private static final int WATCHER_REST_MS = 20;
    private static final int NEARBY_REVISIONS = 60;
    private static final int WARM_UP_WRITES = 60;
    private static final int WARM_UP_COMPACTIONS = 3;
    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration POLL_WAIT = Duration.ofMillis(20);
    /** The share of polls that request progress, by round. A hunt begins with plain watches. */
    private static final List<Integer> PROGRESS_PERCENTS = List.of(0, 0, 0, 0, 0, 0, 0, 0, 15, 50, 15, 50, 15, 50);

    /** The kinds of watches that a store has. */
    record Support(List<Watch.Kind> kinds, boolean resumable) {}

    record WatchedWrite(List<Change> changes) implements Op.Write<Client, Long> {
        @Override
        public Long send(Client client) throws Exception {
            return client.transact(Transaction.of(mapValues(changes, Padding::expand)))
                    .revision();
        }

        @Override
        public List<String> requiredFeatures() {
            return TransactionWorkload.featuresOf(changes);
        }
    }

    record AddWatches(List<Watch> watches) implements Op.Read<Connection, Void> {
        @Override
        public Void send(Connection connection) throws Exception {
            for (Watch watch : watches) connection.session().add(watch);
            connection.watches().addAll(watches);
            return null;
        }

        @Override
        public List<String> requiredFeatures() {
            return watches.stream()
                    .map(watch -> Choices.word(watch.kind()) + " watch")
                    .toList();
        }
    }

    record PollWatches(int limit, boolean requestsProgress) implements Op.Read<Connection, List<Notification>> {
        @Override
        public List<Notification> send(Connection connection) throws Exception {
            if (requestsProgress) connection.session().requestProgress();
            return connection.session().poll(limit, POLL_WAIT).stream()
                    .map(it -> new Notification(
                            it.watch(), mapValues(it.changes(), Padding::nameOf), it.progress(), it.compacted()))
                    .toList();
        }

        @Override
        public List<String> requiredFeatures() {
            return List.of(requestsProgress ? "request-progress" : operation());
        }
    }

    record CloseWatches(Connection connection) implements Op.Read<Integer, Void> {
        @Override
        public Void send(Integer node) {
            connection.close();
            return null;
        }
    }

    record Connection(int node, WatchSession session, List<Watch> watches) implements AutoCloseable {
        @Override
        public void close() {
            Unchecked.discard(session);
        }
    }

    private final Round round;
    private final RevisionedStore store;
    private final Support support;
    private final String root;
    private final List<String> parents;
    private final String padding;
    private final int progressPercent;
    private final AtomicInteger ids = new AtomicInteger();
    private final Map<Integer, String> keyBySlot = new ConcurrentHashMap<>();
    private final ConcurrentSkipListSet<Long> revisions = new ConcurrentSkipListSet<>();
    /** The sessions that were intact when their clients stopped. */
    private final Map<WatchSession, Connection> kept = new ConcurrentHashMap<>();

    private volatile long lastDeletion;

    WatchWorkload(Round round, RevisionedStore store, Support support) {
        this.round = round;
        this.store = store;
        this.support = support;
        root = RevisionWorkloads.watchedParent(round);
        parents = List.of(root, root + "/a", root + "/b");
        int bytes = round.choices().choose("watched-values", 0, 1000, 1000);
        padding = bytes == 0 ? "" : "~" + bytes;
        // without revisions in events, only progress shows how far a watch has come
        progressPercent = support.resumable() ? round.choices().rotate("progress-requests", PROGRESS_PERCENTS) : 50;
        for (int slot = 0; slot < WRITERS * KEYS_PER_WRITER; slot++) replaceKey(slot);
    }

    private static List<Change> mapValues(List<Change> changes, UnaryOperator<String> map) {
        return changes.stream()
                .map(it -> it.deletes() ? it : new Change(it.key(), map.apply(it.value()), it.revision()))
                .toList();
    }

    private void replaceKey(int slot) {
        keyBySlot.put(slot, parents.get(slot % parents.size()) + "/k" + ids.incrementAndGet());
    }

    @Override
    public List<ClientGroup<?>> clients() {
        return List.of(
                ClientGroup.writers("changer", store.connector(), store.nodes(), Generator.perClient(Writer::new))
                        .impatient()
                        .count(WRITERS)
                        .lightWhen(() -> revisions.size() > MAX_FAST_WRITES)
                        .roaming(),
                ClientGroup.consumers("watcher", keeping(this::open), store.nodes(), Generator.perClient(Watcher::new))
                        .count(WATCHERS)
                        .restingMs(WATCHER_REST_MS),
                store.compactor().clients(store, this::drawCompaction));
    }

    private Connection open(int node) throws Exception {
        return new Connection(node, store.access().ask(node, Client::openWatchSession), new ArrayList<>());
    }

    /** Leaves a session open when its client ends, so that it can be drained. */
    private Connector<Connection> keeping(Connector<Connection> source) {
        return new Connector<>() {
            @Override
            public Connection connect(int node) throws Exception {
                return source.connect(node);
            }

            @Override
            public boolean reuse(int node, Connection connection) {
                kept.put(connection.session(), connection);
                return true;
            }
        };
    }

    /** Faults may stop all writes, so the watches get a history first. A slow store gets a shorter one. */
    @Override
    public void beforeFaults() {
        Patience.lastWhile(enough -> !enough, WARM_UP, this::hasHistory);
    }

    private boolean hasHistory() {
        return revisions.size() >= WARM_UP_WRITES && !store.compactor().isShortOf(WARM_UP_COMPACTIONS);
    }

    /** A store keeps deletions in another way than values, so they get their own share. */
    private long drawCompaction(Dice dice) {
        if (revisions.isEmpty()) return 0;
        return dice.chance(50) ? lastDeletion : recentRevision(dice);
    }

    /** The revision of a write, after the last compaction if there is one. */
    private long recentRevision(Dice dice) {
        long last = revisions.last();
        int span = Math.clamp(last - store.compactor().oldest() - 1, 0, NEARBY_REVISIONS);
        return revisions.ceiling(last - dice.between(0, span));
    }

    /** Owns its keys, and gives one up after an unknown outcome. So it knows the events that each write causes. */
    private final class Writer implements Generator<Client> {
        private final int firstSlot;
        private final Set<String> present = new HashSet<>();

        Writer(int number) {
            firstSlot = (number - 1) * KEYS_PER_WRITER;
        }

        @Override
        public void next(Caller<Client> caller) {
            Dice dice = caller.dice();
            int keys = round.load() == LoadShape.HOT_KEY ? 1 : KEYS_PER_WRITER;
            Map<Integer, Change> changes = new LinkedHashMap<>();
            do {
                int slot = firstSlot + dice.between(0, keys - 1);
                changes.put(slot, drawChange(dice, keyBySlot.get(slot)));
            } while (dice.chance(35));
            var write = caller.send(new WatchedWrite(List.copyOf(changes.values())));
            if (write.rejected()) return;
            if (write.ok()) revisions.add(write.result());
            changes.forEach((slot, change) -> {
                if (change.deletes()) present.remove(change.key());
                else present.add(change.key());
                if (write.ok() && change.deletes()) lastDeletion = write.result();
                if (!write.ok() || (change.deletes() && !support.resumable())) replaceKey(slot);
            });
        }

        /** Events without revisions can be told apart only if each key is put once and deleted once. */
        private Change drawChange(Dice dice, String key) {
            boolean deletes = present.contains(key) && (!support.resumable() || dice.chance(75));
            return deletes ? Change.delete(key) : Change.put(key, "v" + ids.incrementAndGet() + padding);
        }
    }

    /** Polls a session for a while, and then resumes some of its watches at a drawn node, beside new ones. */
    private final class Watcher implements Generator<Connection> {
        /** Each live watch, with the revision at which it would resume. */
        private final Map<Integer, Watch> live = new TreeMap<>();
        /** Long sessions live through faults, and short ones try many starts. */
        private final int maxPolls;

        private int pollsLeft;
        private int limit;

        Watcher(int number) {
            maxPolls = number % 2 == 0 ? 400 : 12;
        }

        @Override
        public void next(Caller<Connection> caller) {
            if (caller.isConnected() && !live.isEmpty() && pollsLeft > 0) poll(caller);
            else begin(caller);
        }

        private void begin(Caller<Connection> caller) {
            Dice dice = caller.dice();
            caller.disconnect();
            caller.moveTo(dice.oneOf(store.nodes()));
            List<Watch> watches = new ArrayList<>();
            for (Watch old : live.values())
                if (support.resumable() && dice.chance(40))
                    watches.add(new Watch(ids.incrementAndGet(), old.kind(), old.key(), old.revision()));
            // as a cache that rebuilds itself from all the history that is left
            if (support.resumable() && support.kinds().contains(Watch.Kind.RECURSIVE) && dice.chance(70))
                watches.add(new Watch(ids.incrementAndGet(), Watch.Kind.RECURSIVE, root, oldestRevision()));
            int wanted = dice.between(1, MAX_WATCHES);
            while (watches.size() < wanted) watches.add(drawWatch(dice, watches));
            live.clear();
            watches.forEach(watch -> live.put(watch.id(), watch));
            pollsLeft = dice.between(maxPolls / 2, maxPolls);
            limit = dice.chance(35) ? dice.between(1, 4) : MAX_POLLED;
            if (!caller.send(new AddWatches(watches)).ok()) caller.disconnect();
        }

        private Watch drawWatch(Dice dice, List<Watch> others) {
            Watch.Kind kind = dice.oneOf(support.kinds());
            boolean onParent = dice.chance(kind == Watch.Kind.RECURSIVE ? 90 : 25);
            String key = dice.oneOf(onParent ? parents : List.copyOf(keyBySlot.values()));
            if (!others.isEmpty() && dice.chance(30)) key = dice.oneOf(others).key();
            return new Watch(ids.incrementAndGet(), kind, key, drawStart(dice));
        }

        private long drawStart(Dice dice) {
            if (!support.resumable() || revisions.isEmpty()) return 0;
            return switch (dice.between(1, 5)) {
                case 1 -> 0;
                case 2 -> recentRevision(dice);
                case 3 -> revisions.last() + dice.between(1, NEARBY_REVISIONS);
                case 4 -> oldestRevision() + dice.oneOf(List.of(-1, 1));
                default -> oldestRevision();
            };
        }

        private long oldestRevision() {
            return revisions.isEmpty() ? 0 : Math.max(store.compactor().oldest(), revisions.first());
        }

        private void poll(Caller<Connection> caller) {
            pollsLeft--;
            var poll = caller.send(new PollWatches(limit, caller.dice().chance(progressPercent)));
            if (poll.ok()) poll.result().forEach(this::advance);
            else caller.disconnect();
        }

        private void advance(Notification told) {
            store.compactor().learn(told.compacted());
            Watch watch = live.remove(told.watch());
            if (watch == null || ends(watch, told)) return;
            long reached = told.changes().stream().mapToLong(Change::revision).reduce(told.progress(), Math::max);
            long next = Math.max(watch.revision(), reached + 1);
            live.put(watch.id(), new Watch(watch.id(), watch.kind(), watch.key(), next));
        }
    }

    private static boolean ends(Watch watch, Notification told) {
        return told.compacted() > 0
                || (watch.kind() == Watch.Kind.ONE_SHOT && !told.changes().isEmpty());
    }

    /** Each intact session must catch up. A broken one owes nothing, so a new one must deliver a change, too. */
    @Override
    public void finish(WorkloadRunner runner) {
        store.awaitAtAnyNode("a new watch delivers a change", node -> {
            String key = root + "/k" + ids.incrementAndGet();
            var watch = new Watch(ids.incrementAndGet(), support.kinds().getFirst(), key, 0);
            var added = runner.send(keeping(this::open), node, new AddWatches(List.of(watch)));
            if (!added.ok()) return Seen.notYet(added.error());
            var write = runner.send(store.connector(), node, new WatchedWrite(List.of(Change.put(key, "last"))));
            if (!write.ok()) return Seen.notYet(write.error());
            if (support.resumable()) resume(runner, node, key, write.result());
            return Seen.when(drain(runner).contains(watch), "its session broke");
        });
    }

    /** Gives the healed store a chance to deliver a change that another one has followed. */
    private void resume(WorkloadRunner runner, int node, String key, long revision) {
        runner.send(store.connector(), node, new WatchedWrite(List.of(Change.delete(key))));
        var watch = new Watch(ids.incrementAndGet(), support.kinds().getFirst(), key, revision);
        var added = runner.send(keeping(this::open), node, new AddWatches(List.of(watch)));
        round.requireEvidence(
                RESUMED,
                "the store claims resumable watches, but none delivered a past change"
                        + (added.ok() ? "" : ": " + added.error()));
    }

    /** Returns the watches that have caught up. */
    private List<Watch> drain(WorkloadRunner runner) {
        List<Connection> connections = List.copyOf(kept.values());
        var checker = new Checker(runner.history());
        return connections.stream()
                .filter(it -> !round.damagedNodes().contains(it.node()) && catchesUp(runner, checker, it))
                .flatMap(it -> it.watches().stream())
                .toList();
    }

    /** Returns false if the session breaks. If it stays silent, its progress tells a gap from a delay. */
    private boolean catchesUp(WorkloadRunner runner, Checker checker, Connection connection) {
        var same = keeping(_ -> kept.remove(connection.session()));
        var attempts = new AtomicInteger();
        return round.await("the watches at node " + connection.node() + " catch up", () -> {
            var request = new PollWatches(MAX_POLLED, attempts.incrementAndGet() > PATIENT_POLLS);
            while (true) {
                Optional<String> lag = checker.lag(connection.watches());
                if (lag.isEmpty()) return Seen.done(true);
                long before = checker.delivered;
                var poll = runner.send(same, connection.node(), request);
                if (!poll.ok()) return Seen.done(false);
                checker.accept(poll);
                if (!kept.containsKey(connection.session())) return Seen.done(false);
                if (checker.delivered == before) return Seen.notYet(lag.get());
            }
        });
    }

    /** The runner of the round has ended by now, and closing needs a timeout, too. */
    private void closeSessions(Case c) {
        List<Connection> open = List.copyOf(kept.values());
        Generator<Integer> closer = caller -> caller.send(new CloseWatches(open.get(caller.number() - 1)));
        try (var runner = new WorkloadRunner(c, LoadControl.STEADY, 0)) {
            runner.runOnce(ClientGroup.background("closer", node -> node, store.nodes(), closer)
                    .count(open.size()));
        }
    }

    @Override
    public void check(Case c, OpHistory history) {
        closeSessions(c);
        var checker = new Checker(history);
        checker.feeds.values().forEach(Checker.Feed::checkGaps);
        checker.violations.report(c, COMPLETE, ORDERED, UNIQUE, GENUINE);
        if (support.resumable()) {
            checker.violations.report(c, ATOMIC, RESUMABLE, PROGRESS);
            round.checked(
                    RESUMED,
                    checker.feeds.values().stream().filter(feed -> feed.resumed).count());
        }
        round.checked("watches", checker.feeds.size());
        round.checked("watch events", checker.delivered);
    }

    /** Compares each watch with the log: the changes that were acknowledged, or that any watch has delivered. */
    private final class Checker {
        private final Violations violations = new Violations();
        private final NavigableMap<Long, List<Change>> log = new TreeMap<>();
        /** The changes that were made, by the events that announce them. */
        private final Map<Change, Change> changeByEvent = new HashMap<>();
        /** The writes of unknown outcome that no watch has shown yet, by their changes. */
        private final Map<Change, WatchedWrite> uncertain = new HashMap<>();
        /** The lowest revision of the writes that began at this time or later. */
        private final NavigableMap<Long, Long> revisionSince = new TreeMap<>(Map.of(Long.MAX_VALUE, Long.MAX_VALUE));

        /** The revision of the write that was acknowledged at each time. */
        private final NavigableMap<Long, Long> acknowledged = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));

        private final Map<Integer, Feed> feeds = new TreeMap<>();
        private long delivered;

        Checker(OpHistory history) {
            for (var write : history.of(WatchedWrite.class).reversed()) {
                if (write.rejected()) continue;
                if (write.ok()) {
                    commit(write.op(), write.result());
                    acknowledged.put(write.returnNanos(), write.result());
                    long later = revisionSince.firstEntry().getValue();
                    revisionSince.put(write.callNanos(), Math.min(write.result(), later));
                } else write.op().changes().forEach(change -> uncertain.put(asEvent(change), write.op()));
            }
            for (var added : history.ok(AddWatches.class))
                added.op().watches().forEach(watch -> feeds.put(watch.id(), new Feed(watch, added)));
            history.ok(PollWatches.class).forEach(this::accept);
        }

        private Change asEvent(Change change) {
            return support.resumable() ? change : new Change(change.key(), change.deletes() ? null : "", 0);
        }

        /** The revision is 0 if it is unknown. */
        private void commit(WatchedWrite write, long revision) {
            for (Change change : write.changes()) {
                Change made = change.at(revision);
                changeByEvent.put(asEvent(made), made);
                if (revision > 0)
                    log.computeIfAbsent(revision, _ -> new ArrayList<>()).add(made);
            }
        }

        private Optional<Change> identify(Change event) {
            WatchedWrite write = uncertain.get(event.at(0));
            if (write != null && !changeByEvent.containsKey(event)) {
                write.changes().forEach(change -> uncertain.remove(asEvent(change)));
                commit(write, event.revision());
            }
            return Optional.ofNullable(changeByEvent.get(event));
        }

        void accept(Event<PollWatches, List<Notification>> poll) {
            long later = revisionSince.higherEntry(poll.returnNanos()).getValue();
            for (Notification told : poll.result()) {
                if (feeds.containsKey(told.watch())) feeds.get(told.watch()).accept(told, later);
                else
                    violations.add(
                            GENUINE, Symptom.of("notification").onNode(poll.node()), "an unknown watch: " + told);
            }
        }

        /** Describes a change that one of these watches has yet to reach. */
        Optional<String> lag(List<Watch> watches) {
            return watches.stream()
                    .map(watch -> feeds.get(watch.id()))
                    .filter(feed -> !feed.ended)
                    .flatMap(feed -> feed
                            .undelivered(Math.max(feed.last, feed.progress) + 1, Long.MAX_VALUE)
                            .map(change -> feed.name + " lacks " + change)
                            .stream())
                    .findFirst();
        }

        /** The notifications of one watch. */
        private final class Feed {
            private final Watch watch;
            private final String name;
            private final int node;
            private final Set<Change> seen = new HashSet<>();
            /** A revision that the store had before the watch began. */
            private final long presentAtStart;
            /** The first revision that it certainly owes. */
            private long first;

            private long last;
            private long progress;
            private boolean ended;
            private boolean resumed;

            Feed(Watch watch, Event<?, ?> added) {
                this.watch = watch;
                node = added.node();
                presentAtStart = acknowledged.lowerEntry(added.callNanos()).getValue();
                boolean now = watch.revision() == 0;
                first = now ? revisionSince.higherEntry(added.returnNanos()).getValue() : watch.revision();
                name = Choices.word(watch.kind()) + " watch " + watch.id() + " on " + watch.key() + " at node "
                        + added.node() + (now ? "" : " from revision " + first);
            }

            /** Takes the revision of a write that began after the notification. */
            void accept(Notification told, long laterRevision) {
                long before = last;
                for (Change event : told.changes()) {
                    if (parents.contains(event.key())) continue; // a driver may keep parents as keys
                    identify(asEvent(event))
                            .filter(change -> watch.covers(change.key()))
                            .ifPresentOrElse(
                                    change -> checkEvent(change, before),
                                    () -> report(GENUINE, "unexpected event", event + " is no change of its keys"));
                }
                if (told.compacted() > 0 && told.compacted() <= watch.revision())
                    report(RESUMABLE, "refusal", "the store keeps the revisions from " + told.compacted());
                else if (told.compacted() > laterRevision)
                    report(
                            RESUMABLE,
                            "impossible compaction",
                            "it ended as compacted at " + told.compacted() + ", and a later write has "
                                    + laterRevision);
                if (told.progress() > 0) violations.examined(PROGRESS);
                ended |= ends(watch, told);
                if (!ended) progress = Math.max(progress, told.progress());
            }

            private void checkEvent(Change change, long lastOfEarlierMessages) {
                long revision = change.revision();
                boolean isNew = seen.add(change);
                if (isNew) countDelivery(revision);
                if (!isNew) report(UNIQUE, "duplicate event", change + " came again");
                else if (watch.kind() == Watch.Kind.ONE_SHOT && seen.size() > 1)
                    report(UNIQUE, "second event", change + " came after it had fired");
                else if (revision == 0) return;
                else if (revision < last) report(ORDERED, "late event", "it went back from " + last + " to " + change);
                else if (revision < watch.revision()) report(RESUMABLE, "early event", "it went back to " + change);
                else if (revision <= progress) reportOvertaken(change);
                else if (revision == lastOfEarlierMessages && support.resumable())
                    report(ATOMIC, "split revision", change + " came in a later message");
                if (watch.revision() == 0 && last == 0 && revision > 0) first = Math.min(first, revision + 1);
                last = Math.max(last, revision);
            }

            private void countDelivery(long revision) {
                delivered++;
                violations.examined(COMPLETE, ORDERED, UNIQUE, GENUINE);
                if (revision == last) violations.examined(ATOMIC);
                resumed |= watch.revision() > 0 && revision < presentAtStart;
                if (resumed) violations.examined(RESUMABLE);
            }

            void checkGaps() {
                long whole = support.resumable() ? last : last - 1;
                undelivered(first, whole)
                        .ifPresent(change -> report(
                                COMPLETE,
                                change.deletes() ? "missed deletion" : "missed put",
                                "it reached revision " + last + " without " + change));
                undelivered(whole + 1, progress).ifPresent(this::reportOvertaken);
            }

            private void reportOvertaken(Change change) {
                report(
                        support.resumable() ? PROGRESS : COMPLETE,
                        "undelivered change",
                        "it was told of progress to revision " + progress + " without " + change);
            }

            private Optional<Change> undelivered(long from, long to) {
                long start = Math.max(from, first);
                if (start > to) return Optional.empty();
                return log.subMap(start, true, to, true).values().stream()
                        .flatMap(List::stream)
                        .filter(change -> watch.covers(change.key()) && !seen.contains(change))
                        .findFirst();
            }

            private void report(Clause clause, String anomaly, String detail) {
                violations.add(clause, Symptom.of(anomaly).atKey(watch.key()).onNode(node), name + ": " + detail);
            }
        }
    }
}
