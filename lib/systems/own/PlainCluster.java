package systems.own;

import cluster.Cluster;
import cluster.LossyDisks;
import cluster.Wait.Seen;
import deploy.NodeGroup;
import deploy.remote.RemoteSite;
import driver.Server;
import fault.BreakableNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import kit.Case;
import kit.UsageError;
import systems.quorum.JudgedCluster;

/** The nodes of a driver in a hunt, without any knowledge of their operations. */
public final class PlainCluster extends JudgedCluster {
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    private final OwnNodes own;

    private PlainCluster(Case c, OwnServer<?> driver, int size, boolean wantsLinks, boolean lossyDisks) {
        super(c, RemoteSite.deployment(c));
        Server server = driver.server();
        List<Integer> ids = IntStream.rangeClosed(1, size).boxed().toList();
        if (ids.isEmpty()) throw new UsageError("a cluster needs a node, and --nodes gives none");
        boolean links = wantsLinks && size > 1;
        deployment.allowPrivateNetwork();
        if (links && server.peerPorts().isEmpty()) deployment.requirePrivateNetwork("the driver names no peer ports");
        deployment.withLinks(links).onLossyDisks(lossyDisks);
        own = new OwnNodes(c, deployment, NodeGroup.numbered("", ids), driver);
        Duration startLimit = c.options().requestTimeout(START_LIMIT);
        Duration stopLimit = c.options().requestTimeout(STOP_LIMIT);
        for (int id : ids)
            deployment.manage(NodeGroup.NODE, new DrivenNode(c, own, id, "node " + id, startLimit, stopLimit));
        consistsOf(new Cluster(ids.stream().map(own::process).toList()));
    }

    /** Starts the nodes, and waits until each answers. */
    public static PlainCluster start(Case c, OwnServer<?> driver, int size, boolean wantsLinks, boolean lossyDisks) {
        PlainCluster cluster = c.closeAtEnd(new PlainCluster(c, driver, size, wantsLinks, lossyDisks));
        c.setUp(cluster::launch);
        return cluster;
    }

    private void launch() {
        deployment.markJudged(); // the hunt checks for exits after each round
        deployment.launch(deployment.ids());
        requireReachable(own);
        deployment.nodes().forEach(BreakableNode::awaitReady);
        waiting.setUp(
                "the nodes form a cluster",
                c.options().requestTimeout(START_LIMIT),
                () -> Seen.when(own.isFormed(), "no cluster" + own.notFormed()));
        LossyDisks.settle(c);
    }

    public OwnNodes own() {
        return own;
    }

    @Override
    protected void end() {
        deployment.nodes().forEach(node -> node.process().discard());
        deployment.close();
    }
}
