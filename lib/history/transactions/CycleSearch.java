package history.transactions;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

/** Looks for the cycle with the fewest transactions: breadth first from many events, those in the smallest knots first. */
final class CycleSearch {
    private static final int SHORTEST = 2;
    private static final long MOST_STEPS = 5_000_000;

    private final Graph graph;
    private final Components components;
    /** Events of transactions; what comes after them are ways between these. */
    private final int events;
    /** By node: the edge by which it was reached from {@link #start}, and in which search. */
    private final int[] reachedBy;

    private final int[] reachedIn;
    private final int[] distances;
    private int searches;
    private long steps;
    private List<Integer> shortest;

    CycleSearch(Graph graph, Components components, int events) {
        this.graph = graph;
        this.components = components;
        this.events = events;
        reachedBy = new int[graph.nodes()];
        reachedIn = new int[graph.nodes()];
        distances = new int[graph.nodes()];
    }

    /** The smallest one that was found with reasonable effort. There must be one. */
    Cycle smallest(List<Integer> suspects) {
        if (!suspects.isEmpty()) search(suspects.getFirst());
        int[] starts = IntStream.range(0, events)
                .filter(n -> components.size(n) > 1)
                .boxed()
                .sorted(Comparator.comparingInt(components::size))
                .mapToInt(n -> n)
                .toArray();
        for (int start : starts) {
            if (shortest != null && (length(shortest) <= SHORTEST || steps > MOST_STEPS)) break;
            search(start);
        }
        return cycle();
    }

    /** The smallest one through one event. There must be a cycle. */
    Cycle any(List<Integer> suspects) {
        search(
                !suspects.isEmpty()
                        ? suspects.getFirst()
                        : IntStream.range(0, events)
                                .filter(n -> components.size(n) > 1)
                                .boxed()
                                .min(Comparator.comparingInt(components::size))
                                .orElseThrow());
        return cycle();
    }

    private int length(List<Integer> edges) {
        return (int) edges.stream().filter(this::counts).count();
    }

    /** Whether it leads from one transaction to another, or begins to. */
    private boolean counts(int edge) {
        Relation relation = Relation.of(graph.reason(edge));
        return relation != Relation.WITHIN && relation != Relation.ONWARDS;
    }

    private void search(int start) {
        searches++;
        int longest = shortest == null ? Integer.MAX_VALUE : length(shortest) - 1;
        Deque<Integer> open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty()) {
            int node = open.remove();
            boolean reached = reachedIn[node] == searches; // all but the start, at first
            if (reached && distances[node] > longest) return;
            if (reached && node == start) {
                shortest = way(start);
                return;
            }
            spread(node, reached ? distances[node] : 0, open);
        }
    }

    /** What does not count is gone through at once, so that each node is left by the shortest way to it. */
    private void spread(int node, int length, Deque<Integer> open) {
        for (int edge = graph.leaving(node); edge != Graph.NONE; edge = graph.leavingBefore(edge)) {
            int target = graph.to(edge);
            int distance = counts(edge) ? length + 1 : length;
            steps++;
            if (components.of[target] != components.of[node]
                    || reachedIn[target] == searches && distances[target] <= distance) continue;
            reachedIn[target] = searches;
            reachedBy[target] = edge;
            distances[target] = distance;
            if (distance > length) open.add(target);
            else open.addFirst(target);
        }
    }

    private List<Integer> way(int start) {
        List<Integer> edges = new ArrayList<>();
        int node = start;
        do {
            edges.add(reachedBy[node]);
            node = graph.from(reachedBy[node]);
        } while (node != start);
        Collections.reverse(edges);
        return edges;
    }

    private Cycle cycle() {
        int first = IntStream.range(0, shortest.size())
                .filter(i -> counts(shortest.get(i)))
                .findFirst()
                .orElseThrow();
        Collections.rotate(shortest, -first);
        List<Cycle.Link> links = new ArrayList<>();
        long reason = 0;
        int from = 0;
        for (int edge : shortest) {
            if (counts(edge)) {
                reason = graph.reason(edge);
                from = graph.from(edge) / 2;
            }
            boolean arrives = graph.to(edge) < events && Relation.of(graph.reason(edge)) != Relation.WITHIN;
            if (arrives)
                links.add(new Cycle.Link(from, graph.to(edge) / 2, Relation.of(reason), Relation.access(reason)));
        }
        return new Cycle(links);
    }
}
