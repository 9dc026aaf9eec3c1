package history.transactions;

import java.util.stream.IntStream;
import org.apache.commons.lang3.ArrayFill;

/** Which events can be reached from each other: Sharir, "A strong-connectivity algorithm", Comput. Math. Appl. 1981, without recursion. */
final class Components {
    /** By node: its component. */
    final int[] of;

    private final int[] sizes;
    private int count;

    Components(Graph graph) {
        of = ArrayFill.fill(new int[graph.nodes()], -1);
        sizes = new int[of.length];
        int[] left = left(graph);
        int[] open = new int[of.length];
        for (int i = of.length - 1; i >= 0; i--) {
            int waiting = 0;
            if (of[left[i]] < 0) open[waiting++] = left[i];
            if (waiting > 0) of[left[i]] = count++;
            while (waiting > 0) {
                int node = open[--waiting];
                sizes[of[node]]++;
                for (int e = graph.arriving(node); e != Graph.NONE; e = graph.arrivingBefore(e)) {
                    int before = graph.from(e);
                    if (of[before] >= 0) continue;
                    of[before] = of[node];
                    open[waiting++] = before;
                }
            }
        }
    }

    /** The events in the order in which a search in depth leaves them for good. */
    private static int[] left(Graph graph) {
        int[] next = IntStream.range(0, graph.nodes()).map(graph::leaving).toArray();
        boolean[] met = new boolean[next.length];
        int[] path = new int[next.length];
        int[] left = new int[next.length];
        int count = 0;
        for (int start = 0; start < next.length; start++) {
            int depth = 0;
            if (!met[start]) path[depth++] = start;
            while (depth > 0) {
                int node = path[depth - 1];
                met[node] = true;
                int edge = next[node];
                if (edge == Graph.NONE) left[count++] = path[--depth];
                else next[node] = graph.leavingBefore(edge);
                if (edge != Graph.NONE && !met[graph.to(edge)]) path[depth++] = graph.to(edge);
            }
        }
        return left;
    }

    int size(int node) {
        return sizes[of[node]];
    }

    /** Whether no event comes before itself. No node has an edge to itself. */
    boolean acyclic() {
        return count == of.length;
    }
}
