package history.transactions;

import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.apache.commons.lang3.ArrayFill;

/**
 * An order of all events in which everything comes after what must come before it, and at first else by the clock. It is
 * kept while edges are added one by one, and refuses the one that would close a cycle: Pearce and Kelly, "A dynamic
 * topological sort algorithm for directed acyclic graphs", ACM JEA 2006. What it costs depends on how far apart the two
 * events were in the wrong order.
 */
final class LiveOrder {
    private final Graph graph;
    private final int[] positions;
    private final int[] visited;
    private int visits;
    private int[] found = new int[64];
    private int count;

    /** @param graph without a cycle */
    LiveOrder(IndexedHistory book, Graph graph, boolean atomic) {
        this.graph = graph;
        visited = new int[graph.nodes()];
        positions = new int[graph.nodes()];
        int[] waits = new int[graph.nodes()];
        for (int edge = 0; edge < graph.edges(); edge++) waits[graph.to(edge)]++;
        long[] times = ArrayFill.fill(
                new long[graph.nodes()], Long.MIN_VALUE); // what is no event of a transaction has nothing to wait for
        for (int t = 0; t < book.size(); t++) {
            times[2 * t] = atomic
                    ? book.transactions.get(t).endedNanos()
                    : book.transactions.get(t).beganNanos();
            times[2 * t + 1] = book.transactions.get(t).endedNanos();
        }
        var ready = new PriorityQueue<Integer>(
                Comparator.<Integer>comparingLong(n -> times[n]).thenComparingInt(n -> n));
        for (int node = 0; node < waits.length; node++) if (waits[node] == 0) ready.add(node);
        for (int position = 0; !ready.isEmpty(); position++) {
            int node = ready.remove();
            positions[node] = position;
            for (int edge = graph.leaving(node); edge != Graph.NONE; edge = graph.leavingBefore(edge))
                if (--waits[graph.to(edge)] == 0) ready.add(graph.to(edge));
        }
    }

    int position(int node) {
        return positions[node];
    }

    /** Takes in the edges from this one on, which were added last. Where one closes a cycle, the graph loses them all. */
    boolean takes(int first) {
        for (int edge = first; edge < graph.edges(); edge++) {
            if (fits(edge)) continue;
            graph.forget(first);
            return false;
        }
        return true;
    }

    /** Moves what comes after its end behind what comes before its beginning; false where these are not apart. */
    private boolean fits(int edge) {
        int from = graph.from(edge);
        int to = graph.to(edge);
        if (positions[from] < positions[to]) return true;
        visits++;
        count = 0;
        follow(to, positions[from], edge);
        if (visited[from] == visits) return false;
        int after = count;
        trace(from, positions[to], edge);
        byPosition(0, after);
        byPosition(after, count);
        int[] places =
                Arrays.stream(found, 0, count).map(n -> positions[n]).sorted().toArray();
        int next = 0;
        for (int i = after; i < count; i++) positions[found[i]] = places[next++];
        for (int i = 0; i < after; i++) positions[found[i]] = places[next++];
        return true;
    }

    private void visit(int node) {
        if (visited[node] == visits) return;
        visited[node] = visits;
        if (count == found.length) found = Arrays.copyOf(found, 2 * count);
        found[count++] = node;
    }

    /** Over edges before {@code end}; later ones are not taken in yet. */
    private void follow(int start, int last, int end) {
        int next = count;
        visit(start);
        for (; next < count; next++)
            for (int e = graph.leaving(found[next]); e != Graph.NONE; e = graph.leavingBefore(e))
                if (e < end && positions[graph.to(e)] <= last) visit(graph.to(e));
    }

    private void trace(int start, int first, int end) {
        int next = count;
        visit(start);
        for (; next < count; next++)
            for (int e = graph.arriving(found[next]); e != Graph.NONE; e = graph.arrivingBefore(e))
                if (e < end && positions[graph.from(e)] >= first) visit(graph.from(e));
    }

    private void byPosition(int from, int to) {
        long[] keys = new long[to - from];
        for (int i = from; i < to; i++) keys[i - from] = (long) positions[found[i]] << 32 | found[i];
        Arrays.sort(keys);
        for (int i = from; i < to; i++) found[i] = (int) keys[i - from];
    }
}
