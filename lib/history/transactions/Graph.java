package history.transactions;

import java.util.Arrays;

/** Events by number, and edges with a reason from those that come before others. Each knows the edge before it. */
final class Graph {
    static final int NONE = -1;
    private static final long EDGE_BYTES = 28;
    private static final long NODE_BYTES = 40;

    private int[] from = new int[1024];
    private int[] to = new int[1024];
    private long[] reasons = new long[1024];
    private int edges;
    private int nodes;
    /** By node the number of its last edge, by edge that of the one before it, from 1 on; 0 where there is none. */
    private int[] leaving;

    private int[] arriving;
    private int[] leavingBefore = new int[1024];
    private int[] arrivingBefore = new int[1024];

    Graph(int nodes) {
        this.nodes = nodes;
        leaving = new int[nodes + 1];
        arriving = new int[nodes + 1];
    }

    /** A further event, which is no begin or end of a transaction. */
    int node() {
        if (nodes == leaving.length) {
            leaving = Arrays.copyOf(leaving, 2 * nodes);
            arriving = Arrays.copyOf(arriving, 2 * nodes);
        }
        return nodes++;
    }

    int nodes() {
        return nodes;
    }

    int edges() {
        return edges;
    }

    /** About what it takes to hold it and to search it. */
    long bytes() {
        return edges * EDGE_BYTES + nodes * NODE_BYTES;
    }

    void add(int a, int b, long reason) {
        if (edges == from.length) {
            from = Arrays.copyOf(from, 2 * edges);
            to = Arrays.copyOf(to, 2 * edges);
            reasons = Arrays.copyOf(reasons, 2 * edges);
            leavingBefore = Arrays.copyOf(leavingBefore, 2 * edges);
            arrivingBefore = Arrays.copyOf(arrivingBefore, 2 * edges);
        }
        from[edges] = a;
        to[edges] = b;
        leavingBefore[edges] = leaving[a];
        arrivingBefore[edges] = arriving[b];
        reasons[edges++] = reason;
        leaving[a] = arriving[b] = edges;
    }

    /** Removes the edges from this one on. */
    void forget(int firstEdge) {
        while (edges > firstEdge) {
            leaving[from[--edges]] = leavingBefore[edges];
            arriving[to[edges]] = arrivingBefore[edges];
        }
    }

    /** The last edge that leaves a node, or {@link #NONE}; {@link #leavingBefore} leads to the others. */
    int leaving(int node) {
        return leaving[node] - 1;
    }

    int leavingBefore(int edge) {
        return leavingBefore[edge] - 1;
    }

    /** The last edge that arrives at a node, or {@link #NONE}; {@link #arrivingBefore} leads to the others. */
    int arriving(int node) {
        return arriving[node] - 1;
    }

    int arrivingBefore(int edge) {
        return arrivingBefore[edge] - 1;
    }

    int from(int edge) {
        return from[edge];
    }

    int to(int edge) {
        return to[edge];
    }

    long reason(int edge) {
        return reasons[edge];
    }
}
