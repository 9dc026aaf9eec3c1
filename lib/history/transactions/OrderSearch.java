package history.transactions;

import history.linear.Meter;
import history.transactions.Refutation.Pair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Looks for an order of those writes whose order no read proves. It takes the one that time suggests; where that leads to a cycle, one of the
 * pairs in it must be the other way round. If both ways of a pair lead to a cycle, there is no order at all. Few histories need
 * many tries, but some do: to decide this is NP-complete (Papadimitriou, "The serializability of concurrent database updates", J. ACM 1979).
 */
final class OrderSearch {
    private final Versions versions;
    private final IndexedHistory book;
    private final Level level;
    private final Order order;
    private final Meter meter;
    /** Objects with such writes. */
    private final int[] open;
    /** By write of a register. */
    private final Map<Integer, List<Integer>> readers = new HashMap<>();

    OrderSearch(Versions versions, Level level, Order order, Meter meter) {
        this.versions = versions;
        this.level = level;
        this.order = order;
        this.meter = meter;
        book = versions.book;
        open = IntStream.range(0, versions.loose.length).filter(this::isOpen).toArray();
        if (open.length == 0) return;
        for (int read = 0; read < versions.sources.length; read++)
            if (versions.sources[read] != IndexedHistory.NONE)
                readers.computeIfAbsent(versions.sources[read], w -> new ArrayList<>())
                        .add(read);
    }

    /** Of a list, writes that nobody saw can have any order, unless nobody may write what another one is writing. */
    private boolean isOpen(int object) {
        return versions.loose[object].length > 1 && (!book.isList(object) || level == Level.REPEATABLE_READ);
    }

    /**
     * Why there is no order; null if there is one, and if reads prove all.
     *
     * @throws Meter.Exhausted beyond the budget
     */
    Refutation refutation() {
        return open.length == 0 ? null : refutation(Map.of(), Set.of());
    }

    /** Whether the first order that suggests itself explains all. */
    boolean likelyLegal() {
        return open.length == 0 || cycle(guessed(proven(Set.of()))) == null;
    }

    private Dependencies proven(Set<Pair> pairs) {
        var proven = new Dependencies(versions, level, order);
        pairs.forEach(pair -> add(proven, pair));
        meter.holds(2 * proven.graph.bytes());
        return proven;
    }

    private Refutation refutation(Map<Pair, Refutation> before, Set<Pair> supposed) {
        Map<Pair, Refutation> known = new HashMap<>(before);
        while (true) {
            meter.look();
            Set<Pair> pairs = new LinkedHashSet<>(known.keySet());
            pairs.addAll(supposed);
            Dependencies proven = proven(pairs);
            Cycle cycle = cycle(proven);
            if (cycle != null) return Refutation.of(cycle, pairs(cycle), known);
            cycle = cycle(guessed(proven));
            if (cycle == null) return null;
            Set<Pair> doubtful = pairs(cycle);
            doubtful.removeAll(known.keySet());
            doubtful.removeAll(supposed);
            Pair doubted = doubtful.iterator().next();
            Set<Pair> more = new LinkedHashSet<>(supposed);
            more.add(doubted);
            boolean sure = doubtful.size() == 1;
            Refutation refuted = sure ? Refutation.of(cycle, pairs(cycle), known) : refutation(known, more);
            if (refuted == null || !refuted.supposed().contains(doubted)) return refuted;
            known.put(doubted.turned(), refuted);
        }
    }

    private Cycle cycle(Dependencies dependencies) {
        var components = new Components(dependencies.graph);
        return components.acyclic()
                ? null
                : new CycleSearch(dependencies.graph, components, 2 * book.size()).any(dependencies.suspects);
    }

    private Dependencies guessed(Dependencies proven) {
        var guessed = new Dependencies(versions, level, order);
        for (int[] writes : new Arrangement(versions, proven, level, this::add, meter).of(open))
            for (int i = 1; i < writes.length; i++) add(guessed, new Pair(writes[i - 1], writes[i]));
        return guessed;
    }

    /** Whoever read the first write did so before the later one. */
    private void add(Dependencies dependencies, Pair pair) {
        dependencies.wroteBefore(pair.first(), pair.later());
        for (int read : readers.getOrDefault(pair.first(), List.of())) dependencies.readBefore(read, pair.later());
    }

    /** On which orders of two writes a cycle rests that no read proves. */
    private Set<Pair> pairs(Cycle cycle) {
        Set<Pair> pairs = new LinkedHashSet<>();
        for (Cycle.Link link : cycle.links()) {
            int first = switch (link.relation()) {
                case WROTE_BEFORE -> loose(link.from(), book.objects[link.access()]);
                case READ_BEFORE -> versions.sources[link.access()];
                default -> IndexedHistory.NONE;
            };
            int later =
                    first == IndexedHistory.NONE ? IndexedHistory.NONE : loose(link.to(), book.objects[link.access()]);
            if (later != IndexedHistory.NONE && book.owners[first] != book.owners[later])
                pairs.add(new Pair(first, later));
        }
        return pairs;
    }

    private int loose(int transaction, int object) {
        for (int i = book.first[transaction + 1] - 1; i >= book.first[transaction]; i--) {
            if (book.objects[i] == object && book.accesses[i].writes())
                return versions.places[i] == Versions.IGNORED ? i : IndexedHistory.NONE;
        }
        return IndexedHistory.NONE;
    }
}
