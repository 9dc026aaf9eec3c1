package systems;

import static org.hamcrest.Matchers.is;

import kit.DriverCopy;
import cluster.ClusterBuilder;
import cluster.LossyDisks;
import deploy.Deployment;
import deploy.remote.RemoteSite;
import driver.LogServer;
import hunt.Target;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import kit.Case;
import kit.Skipped;
import kit.os.OperatingSystem;
import systems.kafka.planted.FalseDriver;
import systems.log.Bounds;
import systems.log.Capability;
import systems.log.ClusterConfig;
import systems.log.Driver;
import systems.log.LogCluster;
import systems.own.OwnLog;
import systems.own.Topology;
import systems.products.chronik.ChronikDriver;
import systems.products.kafka.KafkaDriver;

/**
 * Clusters of a replicated log (docs/contracts/log.md), of Apache Kafka unless {@code --target} names another.
 *
 * <pre>
 * try (var cluster = ReplicatedLog.cluster(c).nodes(3).start()) { ... }
 * </pre>
 */
public final class ReplicatedLog extends ClusterBuilder<ReplicatedLog> {
    private static final int MIB_PER_NODE = 250;
    private static final int MIB_BESIDE = 500;
    private final Case c;
    private final Map<String, String> properties = new TreeMap<>();
    private String name = "";
    private int nodes = 3;
    private boolean fitsOneNode;
    private int electionTimeoutMs = 1000;
    private boolean tuned;
    private Optional<String> kafka = Optional.empty();
    private Optional<DriverCopy> shelf = Optional.empty();
    private final Set<Capability> needed = EnumSet.noneOf(Capability.class);

    private ReplicatedLog(Case c) { this.c = c; }

    public static ReplicatedLog cluster(Case c) { return new ReplicatedLog(c); }

    /** Starts the next cluster of a hunt. */
    public static Target huntTarget(Case c, Target.Setup setup) {
        ReplicatedLog wanted = cluster(c).named(setup.name()).nodes(c.options().nodesOr(topology(c).nodes()));
        wanted.links = setup.links() && wanted.nodes > 1;
        wanted.lossyDisks = setup.lossyDisks();
        return wanted.start().huntTarget();
    }

    private static Topology topology(Case c) { return Topology.of(c, LogServer.class); }

    /** This many, by default 3. The case is skipped where {@code --max-nodes} allows fewer. */
    public ReplicatedLog nodes(int count) {
        if (count > c.options().maxNodes() && topology(c).isOneNode()) throw new Skipped(Skipped.NEEDS_PEERS);
        if (count > c.options().maxNodes()) throw new Skipped("it needs " + count + " nodes; give --max-nodes " + count);
        nodes = count;
        return this;
    }

    /** A name for the cluster of a case that has several. */
    public ReplicatedLog named(String clusterName) {
        name = clusterName + "-";
        return this;
    }

    /** The case also runs on a server of one node. Without this call it is skipped there, if it asks for more. */
    public ReplicatedLog orOneNode() {
        fitsOneNode = true;
        return this;
    }

    /** How long a follower waits for its leader; a note says if that cannot be set. No target uses the interval. */
    public ReplicatedLog timeouts(int electionTimeoutMs, int heartbeatIntervalMs) {
        this.electionTimeoutMs = electionTimeoutMs;
        tuned = true;
        return this;
    }

    /** The case is skipped where the target lacks one of these. */
    public ReplicatedLog needing(Capability... capabilities) {
        needed.addAll(List.of(capabilities));
        return this;
    }

    /** A setting of the servers in the target's own words. */
    public ReplicatedLog property(String name, String value) {
        properties.put(name, value);
        return this;
    }

    /** This release of Apache Kafka, whatever {@code --target} names. */
    public ReplicatedLog kafka(String release) {
        kafka = Optional.of(release);
        return this;
    }

    /** Of a server that {@code drivers/} has, whatever {@code --target} names. @param program in place of the one that the driver looks for */
    public ReplicatedLog shelf(String driver, Path program) {
        shelf = Optional.of(DriverCopy.ofProgram(driver, program));
        return this;
    }

    /** Starts all nodes side by side and waits until all name one leader and list all nodes. */
    public LogCluster start() {
        LogCluster cluster = launch();
        cluster.awaitReady();
        LossyDisks.settle(c);
        return cluster;
    }

    /** Starts all nodes side by side and waits for nothing. */
    public LogCluster launch() {
        if (shelf.isEmpty() && kafka.isEmpty() && topology(c).isOneNode()) {
            if (links || (nodes > 1 && !fitsOneNode)) throw new Skipped(Skipped.NEEDS_PEERS);
            nodes = 1;
        }
        requireMemory();
        var config = new ClusterConfig(name, nodes, links, electionTimeoutMs, properties,
            new Bounds(c.options().timeScale()));
        return c.settingUp(() -> {
            Driver driver = withLinksOrLacking(() -> driver(config));
            if (links && !driver.capabilities().contains(Capability.LINK_FAULTS)) lacks(Capability.LINK_FAULTS.otherwise());
            needed.forEach(driver::need);
            c.note("target: " + driver.target());
            if (tuned && !driver.capabilities().contains(Capability.TUNABLE_TIMEOUTS)) c.note("an election time-out of " + electionTimeoutMs + " ms: not mapped, " + Capability.TUNABLE_TIMEOUTS.otherwise());
            var cluster = new LogCluster(c, driver, config);
            if (upgradable) cluster.begin(driver.older(c.options()));
            return withLinksOrLacking(() -> {
                cluster.launch();
                return cluster;
            });
        });
    }

    /** A driver's links may need a private network, which the machine or the driver may not allow. */
    private <T> T withLinksOrLacking(Supplier<T> work) {
        try {
            return work.get();
        } catch (Skipped e) {
            if (links && c.options().driver().isPresent()) lacks(e.getMessage());
            throw e;
        }
    }

    /** Without what it needs a case proves nothing: it is skipped, or fails under {@code --require-faults}. */
    private void lacks(String reason) {
        if (!c.options().log().requireFaults()) throw new Skipped(reason);
        c.require("cluster.has-what-it-needs", reason, is("there"));
    }

    private Driver driver(ClusterConfig config) {
        boolean movable = shelf.isPresent() || (kafka.isEmpty() && c.options().driver().isPresent());
        Deployment deployment = (movable ? RemoteSite.deployment(c) : Deployment.local(c)).onLossyDisks(lossyDisks);
        if (shelf.isPresent()) return OwnLog.of(c, deployment, config, shelf.get());
        if (kafka.isPresent()) return new KafkaDriver(c, deployment, config, kafka.get());
        if (c.options().driver().isPresent()) return OwnLog.of(c, deployment, config);
        if (c.options().target(c.header()).equals("chronik")) return new ChronikDriver(c, deployment, config);
        return c.options().defects().isEmpty() ? new KafkaDriver(c, deployment, config) : new FalseDriver(c, deployment, config);
    }

    /** A node that the system kills for want of memory proves nothing. */
    private void requireMemory() {
        long needed = MIB_BESIDE + (long) MIB_PER_NODE * nodes;
        long available = OperatingSystem.here().availableMib();
        if (available < needed) lacks("%d nodes need %d MiB of memory; %d are available".formatted(nodes, needed, available));
    }
}
