package history.transactions;

import history.linear.Budget;
import history.linear.CheckerGuard;
import history.linear.Meter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.Evidence;

/**
 * Decides whether transactions were kept apart as a level of isolation promises, and says why where they were not. The levels are those of Adya,
 * "Weak consistency: a generalized theory and optimistic implementations for distributed transactions", MIT 1999. What lists
 * tell about the order of writes is after Kingsbury and Alvaro, "Elle: inferring isolation anomalies from experimental observations", VLDB 2020.
 */
public final class Isolation {
    /** Explaining one finding takes a pass over the history, and every read may be wrong. */
    private static final int MAX_FINDINGS_PER_KIND = 100;

    private final IndexedHistory book;
    private final Evidence evidence;
    private final Level level;
    private final Order order;
    private final Meter meter;
    private final Anomalies anomalies;
    /** What is known if only those count as committed that were told so, and what is known from read committed on. */
    private final Versions certain;

    private final Versions versions;
    private final List<Anomaly> found = new ArrayList<>();
    /** The strongest level at which no read contradicts another. */
    private Level strongest;

    private Isolation(List<Transaction> history, Level level, Order order, Budget budget) {
        meter = new Meter(budget);
        book = new IndexedHistory(history);
        evidence = evidence(history);
        this.level = level;
        this.order = order;
        anomalies = new Anomalies(book);
        boolean[] acknowledged = Presence.acknowledged(book);
        boolean[] seen = Presence.seen(book);
        versions = new Versions(book, seen);
        certain = Arrays.equals(acknowledged, seen) ? versions : new Versions(book, acknowledged);
    }

    /**
     * The verdict on the whole history, whose transactions may come in any order.
     *
     * @param order what else must be explained; strict serializability means that of real time
     * @throws IllegalArgumentException if a value was written twice to an object
     */
    public static Judgement judge(List<Transaction> history, Level level, Order order, Budget budget) {
        var isolation = new Isolation(history, level, order, budget);
        return CheckerGuard.run(isolation::judge, why -> new Judgement.Undecided(why, List.of()));
    }

    private static Evidence evidence(List<Transaction> history) {
        var committed =
                history.stream().filter(t -> t.ending() == Ending.COMMITTED).toList();
        long writers = committed.stream()
                .filter(t -> t.accesses().stream().anyMatch(Access::writes))
                .count();
        var readers = committed.stream().filter(t -> !t.accesses().stream().allMatch(Access::writes));
        return new Evidence(history.size(), writers, readers.mapToLong(Transaction::beganNanos));
    }

    private Judgement judge() {
        Map<String, Integer> counts = new HashMap<>();
        for (Finding f : certain.findings)
            if (counts.merge(f.name(), 1, Integer::sum) <= MAX_FINDINGS_PER_KIND) found.add(anomalies.of(f));
        if (certain != versions)
            versions.findings.stream()
                    .filter(f -> found.stream().noneMatch(a -> a.name().equals(f.name())))
                    .forEach(f -> found.add(anomalies.of(atLeastReadCommitted(f))));
        try {
            cycles();
            if (!broken()) orders();
        } catch (Meter.Exhausted e) {
            if (!broken()) return new Judgement.Undecided(e.getMessage(), found);
        }
        found.sort(Comparator.comparing(Anomaly::refuted));
        return broken()
                ? new Judgement.Broken(level, order(level), found)
                : new Judgement.Kept(level, order(level), book.size(), found, evidence);
    }

    private boolean broken() {
        return found.stream().anyMatch(a -> a.refuted().compareTo(level) <= 0);
    }

    /** Looks whether writes whose order no read proves can have one; if not, at which level that begins. */
    private void orders() {
        if (search(strongest).likelyLegal() || search(level).refutation() == null) return;
        for (Level at : Level.values()) {
            Refutation refutation = search(at).refutation();
            if (refutation == null) continue;
            found.add(anomalies.of(refutation, at));
            return;
        }
    }

    private OrderSearch search(Level at) {
        return new OrderSearch(versions(at), at, order(at), meter);
    }

    private Versions versions(Level at) {
        return at == Level.READ_UNCOMMITTED ? certain : versions;
    }

    private static Finding atLeastReadCommitted(Finding f) {
        return f.refuted() == Level.READ_UNCOMMITTED
                ? new Finding(f.name(), Level.READ_COMMITTED, f.transactions(), f.sentence())
                : f;
    }

    /** Looks for the weakest level at which something comes before itself. What is legal at one level is so at all below. */
    private void cycles() {
        Level refuted = null;
        for (Level at : Arrays.asList(Level.values()).reversed()) {
            strongest = at;
            if (new Components(dependencies(at, order(at)).graph).acyclic()) break;
            refuted = at;
        }
        boolean weak = refuted != null && refuted.compareTo(Level.REPEATABLE_READ) <= 0;
        Cycle lost = weak ? null : LostUpdates.first(versions);
        if (lost != null) found.add(anomalies.of(lost, Level.REPEATABLE_READ));
        else if (refuted != null) found.add(smallest(refuted));
    }

    private Order order(Level at) {
        return at == Level.STRICT_SERIALIZABLE ? Order.REAL_TIME : order;
    }

    private Dependencies dependencies(Level at, Order in) {
        var dependencies = new Dependencies(versions(at), at, in);
        meter.look();
        meter.holds(dependencies.graph.bytes());
        return dependencies;
    }

    /** What needs no clock to be wrong is told before what does. */
    private Anomaly smallest(Level refuted) {
        for (Order in : Order.values()) {
            var dependencies = dependencies(refuted, in);
            var components = new Components(dependencies.graph);
            if (!components.acyclic())
                return anomalies.of(
                        new CycleSearch(dependencies.graph, components, 2 * book.size())
                                .smallest(dependencies.suspects),
                        refuted);
        }
        throw new IllegalStateException("a cycle is gone");
    }
}
