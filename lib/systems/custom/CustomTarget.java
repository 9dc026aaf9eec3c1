package systems.custom;

import deploy.Deployment;
import driver.Told;
import driver.yaml.YamlCustom;
import hunt.AdminAction;
import hunt.Round;
import hunt.Target;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import kit.Case;
import systems.own.OwnServer;
import systems.own.PlainCluster;

/** A cluster of a custom server in a hunt. */
public final class CustomTarget implements Target {
    private final YamlCustom server;
    private final PlainCluster cluster;
    private final Checkers checkers;
    private int rounds;

    /** At least one is present. They serve all clusters of a hunt. */
    record Checkers(Optional<ProgramModel> model, Optional<ProgramInvariant> invariant) {}

    private CustomTarget(YamlCustom server, PlainCluster cluster, Checkers checkers) {
        this.server = server;
        this.cluster = cluster;
        this.checkers = checkers;
    }

    /** Starts the driver's programs. */
    public static Target.Factory forHunt(Case c) {
        YamlCustom declared = ThisSystem.load(c).server();
        var checkers = new Checkers(
                declared.startChecker(c, "model").map(ProgramModel::new),
                declared.startChecker(c, "invariant").map(ProgramInvariant::new));
        return setup -> {
            OwnServer<YamlCustom> driver = ThisSystem.load(c);
            PlainCluster cluster = start(c, driver, setup.links(), setup.lossyDisks());
            return new CustomTarget(driver.server(), cluster, checkers);
        };
    }

    /** Starts the driver's nodes without a workload, as the shell does. */
    public static PlainCluster cluster(Case c, boolean links, boolean lossyDisks) {
        return start(c, ThisSystem.load(c), links, lossyDisks);
    }

    private static PlainCluster start(Case c, OwnServer<YamlCustom> driver, boolean links, boolean lossyDisks) {
        return PlainCluster.start(c, driver, c.options().nodesOr(driver.server().nodes()), links, lossyDisks);
    }

    @Override
    public Deployment deployment() {
        return cluster.deployment();
    }

    @Override
    public void run(Round round) throws Exception {
        round.run(List.of(new CustomWorkload(server, cluster, checkers, round, ++rounds == 1)));
    }

    @Override
    public boolean isReusable() {
        return !server.isSingleObject();
    }

    @Override
    public boolean hasLeader() {
        return server.hasLeader();
    }

    @Override
    public Told status(int node) throws Exception {
        return cluster.own().tell(node);
    }

    @Override
    public Map<String, AdminAction> actions() {
        Map<String, AdminAction> actions = new TreeMap<>(cluster.own().actions());
        for (String name : server.actions().keySet())
            actions.put(name, (node, leader) -> server.act(name, cluster.own().place(node), leader));
        return actions;
    }
}
