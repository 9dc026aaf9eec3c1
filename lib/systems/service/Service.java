package systems.service;

import deploy.NodeContext;
import driver.FaultModel;
import driver.Told;
import hunt.ActionNames;
import hunt.Hunt;
import hunt.Round;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kit.Case;
import kit.NetworkChoice;
import kit.UsageError;
import workload.Workload;

/**
 * Processes of one program, whatever it does: how they are started, and how a case knows that they serve.
 *
 * <pre>
 * var locks = Service.of(c).nodes(3).command(n -> List.of("python3", "locks.py", n.address(), n.peer(1))).start();
 * </pre>
 */
public final class Service {
    final Case c;
    final String name;
    int count = 1;
    final Map<String, Integer> roles = new LinkedHashMap<>();
    final List<PerNode<List<String>>> sidecars = new ArrayList<>();
    PerNode<List<String>> restartCommand = n -> List.of();
    boolean refusesRoot;
    final Map<String, Integer> fixedPorts = new HashMap<>();
    NetworkChoice network = NetworkChoice.AUTO;
    PerNode<List<String>> command = n -> List.of();
    PerNode<Map<String, String>> environment = n -> Map.of();
    Ready ready = n -> n.accepts();
    Consumer<ServiceCluster> first = cluster -> {};
    Duration startLimit = Duration.ofSeconds(20);
    Duration stopLimit = Duration.ofSeconds(6);
    boolean judged = true;
    boolean onLossyDisks;
    boolean upgradable;
    FaultModel faultModel = FaultModel.STANDARD;
    Optional<String> targetedRole = Optional.empty();
    Optional<Status> status = Optional.empty();
    final Map<String, Action> actions = new LinkedHashMap<>();

    /** Said of each node before it starts. */
    @FunctionalInterface
    public interface PerNode<T> {
        T of(ServicePlace node) throws Exception;
    }

    /** Whether a node serves now; an exception means that it does not yet. */
    @FunctionalInterface
    public interface Ready {
        boolean is(ServiceNode node) throws Exception;
    }

    /** Starts clients, calls {@link Round#applyFaults}, stops the clients and checks. */
    @FunctionalInterface
    public interface HuntRound {
        void run(ServiceCluster cluster, Round round) throws Exception;
    }

    /** Makes the workloads of one round. The names of their objects must differ from those of earlier rounds. */
    @FunctionalInterface
    public interface Workloads {
        List<? extends Workload> of(ServiceCluster cluster, Round round) throws Exception;
    }

    /** Asks a node which node leads. An exception stands for no answer. */
    @FunctionalInterface
    public interface Status {
        Told of(ServiceNode node) throws Exception;
    }

    /** An operator's task at a node. It runs in the background, and may fail. */
    @FunctionalInterface
    public interface Action {
        void perform(ServiceNode node, ServiceNode leader) throws Exception;
    }

    private Service(Case c, String name) {
        this.c = c;
        this.name = name;
    }

    /** The only service of a case; its nodes are called {@code node1}, {@code node2} and so on. */
    public static Service of(Case c) {
        return new Service(c, "node");
    }

    /** One of several, such as {@code worker}, whose nodes are {@code worker1} and so on, or just {@code worker}. */
    public static Service of(Case c, String name) {
        return new Service(c, name);
    }

    public Service nodes(int number) {
        count = number;
        return this;
    }

    /** Adds so many nodes with this {@link ServicePlace#role}, in place of {@link #nodes(int)}. Ids count on. */
    public Service nodes(String role, int number) {
        roles.merge(role, number, Integer::sum);
        return this;
    }

    /**
     * The command line of each node. It runs in the node's own folder. Words with a dot or a slash that name a program
     * beside the case, such as {@code locks.py} or {@code target/debug/locks}, are passed as whole paths. A node gets
     * its own copy of a configuration, and never a data file; see {@link ServicePlace#beside}.
     */
    public Service command(PerNode<List<String>> line) {
        command = line;
        return this;
    }

    /** The command line of every start but the first, such as one without a bootstrap flag. */
    public Service restartCommand(PerNode<List<String>> line) {
        restartCommand = line;
        return this;
    }

    /** A further process of each node, or none for an empty line. It starts with the node, and meets the same faults. */
    public Service sidecar(PerNode<List<String>> line) {
        sidecars.add(line);
        return this;
    }

    /** The server refuses to run as root. If the case does, the user nobody runs it and owns its folder. */
    public Service refusesRoot() {
        refusesRoot = true;
        return this;
    }

    /** Each node gets an IP address, a host name and all ports for itself (docs/reference/network-faults.md). */
    public Service onPrivateNetwork() {
        network = NetworkChoice.PRIVATE;
        return this;
    }

    /** It stays on loopback whatever {@code --network} says, since its configuration names servers there. */
    public Service onLoopback() {
        network = NetworkChoice.PROXIES;
        return this;
    }

    /** Every node serves on this port, such as the server's default one, {@link #onPrivateNetwork}. */
    public Service port(int number) {
        return port(NodeContext.CLIENT_PORT, number);
    }

    /** As {@link #port(int)}, for a further port of {@link ServicePlace#at}. */
    public Service port(String portName, int number) {
        if (number < 1 || number > 65_535) throw new UsageError("a port is a number from 1 to 65535, not " + number);
        fixedPorts.put(portName, number);
        return onPrivateNetwork();
    }

    /** Variables of the processes beside those that they inherit. */
    public Service environment(PerNode<Map<String, String>> variables) {
        environment = variables;
        return this;
    }

    /** How a case knows that a node serves; without this, by its first port, which takes a connection. */
    public Service ready(Ready probe) {
        ready = probe;
        return this;
    }

    /** A step after the first start, once all nodes are ready, such as the one that makes them a cluster. */
    public Service first(Consumer<ServiceCluster> step) {
        first = step;
        return this;
    }

    /** The time that a node may take until it is ready, 20 s without this. */
    public Service startsWithin(Duration limit) {
        startLimit = limit;
        return this;
    }

    /** The time that a node may take to end in good order, 6 s without this; then it is killed. */
    public Service stopsWithin(Duration limit) {
        stopLimit = limit;
        return this;
    }

    /** It is not judged, but needed by servers that are: the case does not blame it, and ends it at once. */
    public Service helper() {
        judged = false;
        return this;
    }

    /**
     * The folder of each node is a disk that can lose power or run full
     * (docs/reference/disk-faults.md#disks-that-lose-power).
     */
    public Service onLossyDisks() {
        onLossyDisks = true;
        return this;
    }

    /** All nodes begin as the release of {@code --old-binary}; {@link ServicePlace#program} names the newer one. */
    public Service upgradable() {
        upgradable = true;
        return this;
    }

    /** Starts all nodes and waits until each is ready. They end with the case, or with the block. */
    public ServiceCluster start() {
        return c.settingUp(() -> launch().awaitReady());
    }

    /** As {@link #start}, without the wait. */
    public ServiceCluster launch() {
        return new ServiceCluster(this).launch();
    }

    /** The faults that a hunt may draw. */
    public Service tolerates(FaultModel model) {
        faultModel = model;
        return this;
    }

    /** Lets a hunt aim its faults at the leader and at followers. */
    public Service leader(Status probe) {
        status = Optional.of(probe);
        return this;
    }

    /** Adds a step that a hunt draws like a fault. */
    public Service action(String stepName, Action action) {
        ActionNames.problem(stepName).ifPresent(problem -> {
            throw new UsageError("the action " + problem);
        });
        actions.put(stepName, action);
        return this;
    }

    /** A hunt aims its faults only at the nodes with this role. */
    public Service targeting(String role) {
        targetedRole = Optional.of(role);
        return this;
    }

    /** Hunts for {@code --minutes} (docs/reference/services.md#hunt-it). Each round gets an empty cluster. */
    public void hunt(HuntRound body) {
        runHunt(false, body);
    }

    /**
     * Hunts with your own operations and checks (docs/reference/own-model.md#in-java). A cluster lives for many rounds.
     */
    public void huntWorkloads(Workloads workloads) {
        runHunt(true, (cluster, round) -> {
            round.refusals().tolerateNone();
            round.run(workloads.of(cluster, round));
            if (!round.hasSentRequests()) c.untested("the workloads sent no operation");
        });
    }

    private void runHunt(boolean reusesClusters, HuntRound body) {
        Hunt.run(c, setup -> {
            onLossyDisks = setup.lossyDisks();
            return new ServiceTarget(this, start(), reusesClusters, body);
        });
    }
}
