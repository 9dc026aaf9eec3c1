package systems;

import systems.kv.SingleNodeTrial;
import java.util.function.Supplier;
import kit.DriverCopy;
import cluster.ClusterBuilder;
import cluster.LossyDisks;
import deploy.Deployment;
import deploy.remote.RemoteSite;
import driver.KeyValueServer;
import hunt.Target;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.Unchecked;
import kit.UsageError;
import kit.os.OperatingSystem;
import search.FaultSchedule;
import systems.kv.Bounds;
import systems.kv.Capability;
import systems.kv.Certificates;
import systems.kv.Driver;
import systems.kv.KvCluster;
import systems.kv.KvConfig;
import systems.kv.TlsMode;
import systems.own.OwnKeyValue;
import systems.own.OwnServer;
import systems.own.Topology;
import systems.products.etcd.EtcdDriver;
import systems.products.ferrium.FerriumDriver;
import tls.KeyKind;

/**
 * Clusters of a replicated key-value store (docs/contracts/key-value.md), of the reference server unless {@code --target} or {@code --ferrium-binary}
 * names another.
 *
 * <pre>
 * try (var cluster = KeyValue.cluster(c).nodes(3).start()) { ... }
 * </pre>
 */
public final class KeyValue extends ClusterBuilder<KeyValue> {
    private static final int MIB_PER_NODE = 200;
    private static final int MIB_BESIDE = 300;
    private final Case c;
    private final Map<String, Object> settings = new TreeMap<>();
    private final List<Capability> needed = new ArrayList<>();
    private String name = "";
    private List<Integer> ids = List.of(1, 2, 3);
    private List<Integer> later = List.of();
    private boolean fitsOneNode;
    private boolean anyTopology;
    private boolean recorded;
    private TlsMode tls = TlsMode.OFF;
    private Optional<DriverCopy> shelf = Optional.empty();
    private Optional<Path> etcd = Optional.empty();
    private Optional<Path> backup = Optional.empty();
    private KeyKind keys = KeyKind.EC_P256;

    private KeyValue(Case c) { this.c = c; }

    public static KeyValue cluster(Case c) { return new KeyValue(c); }

    /** Starts the next cluster of a hunt: {@code Hunt.run(c, setup -> KeyValue.huntTarget(c, setup))}. */
    public static Target huntTarget(Case c, Target.Setup setup) {
        KeyValue wanted = cluster(c).named(setup.name()).anyTopology();
        Topology topology = topology(c);
        if (topology.hasSingleLeader()) wanted.nodes(setup.choices().rotate("nodes", huntedSizes(c, topology.nodes())));
        boolean drewSize = topology.hasSingleLeader() && huntedSizes(c, topology.nodes()).size() > 1
            && !setup.choices().isFixed("nodes", "" + wanted.ids.size());
        if (drewSize) FaultSchedule.replayed(c).ifPresent(schedule -> requireSize(schedule, wanted.ids.size()));
        if (setup.links() && wanted.ids.size() > 1) wanted.links();
        var restores = new AtomicInteger();
        if (setup.lossyDisks()) wanted.onLossyDisks();
        Supplier<Target> start = () -> wanted.start().huntTarget(backup ->
            cluster(c).named(setup.name() + "-restored" + restores.incrementAndGet()).anyTopology()
                .nodes(wanted.ids.size()).restoredFrom(backup).start());
        boolean drewOne = drewSize && wanted.ids.size() == 1;
        return drewOne && c.options().driver().isPresent() ? new SingleNodeTrial(c).start(start) : start.get();
    }

    /** A hunt takes its size from a setting, which a handwritten schedule may lack. */
    private static void requireSize(FaultSchedule schedule, int nodes) {
        boolean setsSize = schedule.steps().stream()
            .flatMap(step -> step.arguments().stream())
            .anyMatch(word -> word.startsWith("nodes="));
        if (setsSize || schedule.nodes() == nodes) return;
        throw new UsageError("the schedule is for " + schedule.nodes() + " nodes, but a hunt starts " + nodes
            + ": begin it with the step 'settings nodes=" + schedule.nodes() + "'");
    }

    private static List<Integer> huntedSizes(Case c, int nodes) {
        if (nodes != Topology.USUAL_NODES || c.options().nodesGiven().isPresent() || c.options().on().isPresent())
            return List.of(c.options().nodesOr(nodes));
        return Stream.of(3, 3, 1, 5, 3, 5, 3)
            .filter(size -> size <= 3 || size <= c.options().maxNodes()).toList();
    }

    /** Those of these numbers of nodes that the server, {@code --on} and {@code --at} allow; all, if none is. */
    public static List<Integer> sizes(Case c, Integer... wanted) {
        boolean oneNode = topology(c).isOneNode();
        var there = Stream.of(wanted).filter(n -> n == 1 || !oneNode)
            .filter(n -> RemoteSite.of(c).map(site -> site.gives(n)).orElse(true)).toList();
        if (there.isEmpty()) return List.of(wanted);
        there.forEach(count -> requireAllowed(c, count)); // before the case works on a smaller cluster
        if (there.size() < wanted.length) c.note("of clusters of " + List.of(wanted) + " nodes, it judges " + there);
        return there;
    }

    /** Whether members of the target are named by whoever adds them, so that one that has left can come back as itself. */
    public static boolean namesMembers(Case c) {
        return c.options().driver().isEmpty() && !c.options().target(c.header()).equals("etcd");
    }

    /** False for a sharded or leaderless store, whose clusters have the size that its driver names. */
    public static boolean hasSingleLeader(Case c) { return topology(c).hasSingleLeader(); }

    private static Topology topology(Case c) { return Topology.of(c, KeyValueServer.class); }

    /** Whether the target can run with TLS. */
    public static boolean hasTls(Case c) { return c.options().driver().map(file -> OwnKeyValue.supportsTls(c, file)).orElse(true); }

    private static void requireAllowed(Case c, int nodes) {
        if (nodes <= c.options().maxNodes()) return;
        if (topology(c).isOneNode()) throw new Skipped(Skipped.NEEDS_PEERS);
        throw new Skipped("it needs " + nodes + " nodes; give --max-nodes " + nodes);
    }

    /** This many, by default 3, with the ids 1, 2 and so on. The case is skipped where {@code --max-nodes} allows fewer. */
    public KeyValue nodes(int count) { return ids(IntStream.rangeClosed(1, count).boxed().toArray(Integer[]::new)); }

    /** Nodes with these ids, 1 to 250 each; the first one is told to initialize the cluster. */
    public KeyValue ids(Integer... wanted) {
        requireAllowed(c, wanted.length);
        ids = List.of(wanted);
        return this;
    }

    /** Ids of nodes that the case brings in later. */
    public KeyValue later(Integer... wanted) {
        later = List.of(wanted);
        return this;
    }

    /** A name for the cluster of a case that has several. */
    public KeyValue named(String clusterName) {
        name = clusterName + "-";
        return this;
    }

    /** The case counts on no leader and no size, so that it also runs on sharded and leaderless stores. */
    public KeyValue anyTopology() {
        anyTopology = true;
        return orOneNode();
    }

    /** The case also runs on a server of one node. Without this call it is skipped there, if it asks for more. */
    public KeyValue orOneNode() {
        fitsOneNode = true;
        return this;
    }

    @Override
    public KeyValue links() {
        return super.links().needing(Capability.LINK_FAULTS);
    }

    public KeyValue tls(TlsMode mode) {
        tls = mode;
        return this;
    }

    /** Of which kind the keys of certificates are; P-256 without it. */
    public KeyValue keys(KeyKind kind) {
        keys = kind;
        return this;
    }

    /** With all bytes kept that clients and nodes, and nodes among themselves, exchange. */
    public KeyValue recorded() {
        recorded = true;
        return this;
    }

    /** Of a server that {@code drivers/} has, whatever {@code --target} names. @param library a release of one that its {@code //DEPS} name, such as {@code org.apache.zookeeper:zookeeper:3.9.3} */
    public KeyValue shelf(String driver, String library) {
        shelf = Optional.of(DriverCopy.ofLibrary(driver, library));
        return this;
    }

    /** Its founding nodes begin with the data of a backup that {@code node.backup()} took. */
    public KeyValue restoredFrom(Path file) {
        backup = Optional.of(file);
        return needing(Capability.BACKUP);
    }

    /** Of this program of etcd, whatever {@code --target} names. */
    public KeyValue etcd(Path program) {
        etcd = Optional.of(program);
        return this;
    }

    /** What the target must be able to show or to do; the case is skipped where it is not. */
    public KeyValue needing(Capability... capabilities) {
        needed.addAll(List.of(capabilities));
        return this;
    }

    /** A setting of the nodes' configuration file, such as {@code cluster.enable_auto_join}; of a target that has one. */
    public KeyValue setting(String key, Object value) {
        settings.put(key, value);
        return this;
    }

    /** Starts all nodes side by side, makes a cluster of them, and waits until it is ready. */
    public KvCluster start() {
        KvCluster cluster = launch();
        c.setUp(cluster.members()::found);
        c.setUp(() -> LossyDisks.settle(c));
        return cluster;
    }

    /** Starts all nodes side by side and waits for nothing; a target whose nodes must be told to form a cluster has none yet. */
    public KvCluster launch() {
        if (shelf.isEmpty() && etcd.isEmpty()) fitTo(topology(c));
        requireMemory();
        return c.settingUp(() -> {
            var config = new KvConfig(name, OwnServer.nodes(c, ids), later, links, recorded, certificates(), settings, new Bounds(c.options().timeScale()));
            Driver driver = driver(config);
            needed.stream().filter(n -> !driver.capabilities().contains(n)).findFirst().ifPresent(n -> { throw new Skipped(driver.target() + ": " + n.otherwise()); });
            c.note("target: " + driver.target());
            var cluster = new KvCluster(c, driver, config);
            if (upgradable) cluster.begin(driver.older(c.options()));
            backup.ifPresent(file -> config.ids().forEach(id ->
                Unchecked.run("the backup cannot be restored", () -> driver.restore(id, file))));
            cluster.launch();
            return cluster;
        });
    }

    private void fitTo(Topology topology) {
        if (topology.isOneNode()) {
            if (links || !later.isEmpty() || (ids.size() > 1 && !fitsOneNode)) throw new Skipped(Skipped.NEEDS_PEERS);
            ids = List.of(ids.getFirst());
        } else if (!topology.hasSingleLeader()) {
            if (!anyTopology) throw new Skipped("it needs a cluster with a single leader, and this store has none");
            ids = IntStream.rangeClosed(1, topology.nodes()).boxed().toList();
        }
    }

    private Optional<Certificates> certificates() {
        if (!tls.on()) return Optional.empty();
        return Optional.of(Certificates.of(tls, c.workspace().newDataFolder(name + "certificates"), keys, Stream.concat(ids.stream(), later.stream()).toList()));
    }

    private Driver driver(KvConfig config) {
        boolean movable = etcd.isEmpty() && (shelf.isPresent() || c.options().driver().isPresent());
        Deployment deployment = (movable ? RemoteSite.deployment(c) : Deployment.local(c)).onLossyDisks(lossyDisks);
        if (etcd.isPresent()) return new EtcdDriver(c, deployment, config, etcd);
        if (shelf.isPresent()) return OwnKeyValue.of(c, deployment, config, shelf.get(), ids.size());
        if (c.options().driver().isPresent()) return OwnKeyValue.of(c, deployment, config, ids.size());
        return switch (c.options().target(c.header())) {
            case "reference", "ferrium" -> new FerriumDriver(c, deployment, config);
            case "etcd" -> new EtcdDriver(c, deployment, config, Optional.empty());
            case String other -> throw new UsageError("--target " + other + ": there is no driver for it");
        };
    }

    /** A node that the system kills for want of memory proves nothing. */
    private void requireMemory() {
        if (RemoteSite.of(c).isPresent()) return;
        int count = ids.size() + later.size();
        long wanted = MIB_BESIDE + (long) MIB_PER_NODE * count;
        long available = OperatingSystem.here().availableMib();
        if (available < wanted) throw new Skipped("%d nodes need %d MiB of memory; %d are available".formatted(count, wanted, available));
    }
}
