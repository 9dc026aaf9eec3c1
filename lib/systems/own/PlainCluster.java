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
import kit.SetupError;
import kit.UsageError;
import systems.quorum.JudgedCluster;
import systems.quorum.Machine;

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
        ids.forEach(id -> deployment.manage(NodeGroup.NODE, new PlainNode(c, own, id)));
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

    private static final class PlainNode extends Machine {
        private final OwnNodes own;

        PlainNode(Case c, OwnNodes own, int id) {
            super(c, own, id, c.options().requestTimeout(STOP_LIMIT));
            this.own = own;
        }

        @Override
        protected boolean answers() {
            return runs() && own.view(id()).answered();
        }

        @Override
        protected void awaitAnswer() {
            try {
                own.awaitAnswer(id(), c.options().requestTimeout(START_LIMIT));
            } catch (DriverCheck.Wrong e) {
                throw SetupError.ofServer("cluster.answers-in-time", e.getMessage(), "");
            }
            isBack();
        }
    }
}
