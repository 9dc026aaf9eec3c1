package systems.own;

import driver.KeyValueServer;
import driver.LogServer;
import driver.Server;
import kit.Case;
import kit.UsageError;

/**
 * The shape of a key-value store or a log, as its driver and {@code --nodes} give it.
 *
 * @param hasSingleLeader always true for one node, which leads all its data
 */
public record Topology(int nodes, boolean hasSingleLeader) {
    public static final int USUAL_NODES = 3;

    /** Reads it from the file of {@code --driver}. A built-in target has three nodes and a leader. */
    public static Topology of(Case c, Class<? extends Server> kind) {
        return c.options()
                .driver()
                .map(file -> of(c, OwnServer.of(c, file, kind).server()))
                .orElseGet(() -> of(c, USUAL_NODES, true));
    }

    static Topology of(Case c, Server server) {
        return switch (server) {
            case KeyValueServer store -> of(c, store.clusterSize(), store.hasSingleLeader());
            case LogServer log -> of(c, log.clusterSize(), true);
            default -> of(c, USUAL_NODES, true);
        };
    }

    private static Topology of(Case c, int declared, boolean hasSingleLeader) {
        int nodes = c.options().nodesGiven().orElse(declared);
        if (nodes < 1)
            throw new UsageError("a cluster needs a node: --nodes or the driver's clusterSize() gives " + nodes);
        // otherwise each case chooses its size, and --nodes must not count as used
        boolean bindsCases = nodes == 1 || declared == 1 || !hasSingleLeader;
        return new Topology(bindsCases ? c.options().nodesOr(declared) : nodes, hasSingleLeader || nodes == 1);
    }

    public boolean isOneNode() {
        return nodes == 1;
    }
}
