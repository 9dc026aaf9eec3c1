package systems.service;

import cluster.Cluster;
import cluster.LossyDisks;
import cluster.Node;
import cluster.OlderRelease;
import deploy.CaseLinks;
import fault.Cut;
import fault.CutMode;
import fault.Injected;
import fault.Latency;
import history.linear.Model;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kit.SetupError;
import kit.Unchecked;
import links.Link;
import links.Links;
import systems.quorum.JudgedCluster;

/** The running nodes of a {@link Service}, clients that ask them, and what is broken between them. */
public final class ServiceCluster extends JudgedCluster {
    private final Service described;
    private final ServiceTraffic traffic;
    private final List<ServiceNode> nodes = new ArrayList<>();
    private final List<ServiceClients> clients = new ArrayList<>();
    /** Whether an end that nobody asked for is a finding from now on. */
    private boolean served;

    /** Prepares addresses, folders and command lines; nothing is started. */
    ServiceCluster(Service described) {
        super(described.c);
        this.described = described;
        traffic = new ServiceTraffic(c);
        requireNameOfItsOwn();
        List<ServicePlace> places = places();
        places.forEach(c::closeAtEnd);
        if (described.onLossyDisks)
            LossyDisks.under(c, places.stream().map(ServicePlace::name).toList());
        // all are told before the first node is made: each may ask for ports of the others
        var lines = places.stream().map(place -> place.line(described.command)).toList();
        var variables = places.stream().map(this::environment).toList();
        for (int i = 0; i < places.size(); i++) nodes.add(node(places.get(i), lines.get(i), variables.get(i)));
        consistsOf(new Cluster(nodes.stream().map(ServiceNode::process).toList(), described.judged));
        if (described.upgradable) nodes.forEach(n -> n.begin(OlderRelease.ofProgram(c.options())));
    }

    /** Logs, cuts and reports know nodes by their names. */
    private void requireNameOfItsOwn() {
        boolean taken = c.open(ServiceCluster.class).stream()
                .anyMatch(other -> !other.closed && other.described.name.equals(described.name));
        if (taken)
            throw new SetupError("a service called \"" + described.name
                    + "\" runs already: give this one another name, " + "as in Service.of(c, \"second\")");
    }

    private List<ServicePlace> places() {
        List<ServicePlace> all = new ArrayList<>();
        boolean single = described.count == 1;
        IntStream.rangeClosed(1, described.count)
                .forEach(id -> all.add(new ServicePlace(c, id, described.name + (single ? "" : id), all)));
        return all;
    }

    /** Temporary files go with the case, and what Python prints is in the log at once, also before a kill. */
    private Map<String, String> environment(ServicePlace place) {
        String temporary = c.workspace().freshDataFolder(place.name() + "-tmp").toString();
        Map<String, String> environment = new HashMap<>(Map.of("TMPDIR", temporary, "PYTHONUNBUFFERED", "1"));
        environment.putAll(told(place, "environment", described.environment));
        return environment;
    }

    private ServiceNode node(ServicePlace place, List<String> line, Map<String, String> environment) {
        Node server = new Node(c, place.name(), place.ports(), line, environment);
        server.worksIn(place.folder());
        CaseLinks.of(c).register(server);
        return new ServiceNode(
                c, place.id(), server, place::at, described.ready, described.startLimit, described.stopLimit, traffic);
    }

    static <T> T told(ServicePlace place, String word, Service.PerNode<T> what) {
        return Unchecked.orThrow(
                () -> what.of(place), e -> new SetupError(word + "() of " + place.name() + " failed: " + e, e));
    }

    ServiceCluster launch() {
        CaseLinks.of(c).open();
        c.closeAtEnd(this);
        processes.startAll();
        return this;
    }

    /** Waits until each node is ready, and takes the step after the first start. Called once. */
    public ServiceCluster awaitReady() {
        nodes.forEach(ServiceNode::awaitAnswer);
        described.first.accept(this);
        LossyDisks.settle(c);
        served = described.judged;
        if (served) c.served();
        return this;
    }

    /** By its number, from 1. */
    public ServiceNode node(int id) {
        return nodes.get(id - 1);
    }

    public List<ServiceNode> nodes() {
        return List.copyOf(nodes);
    }

    /** An object that clients share, such as a lock: this model judges what they ask of it and are told. */
    public <S, A, R> SharedObject<S, A, R> judgedBy(Model<S, A, R> model) {
        return new SharedObject<>(c, this, model);
    }

    /** Clients that take turns from now on, client i at node i, until a judgement or {@link #stopClients}. */
    public void clients(int count, ServiceClients.Turn turn) {
        clients.add(new ServiceClients(c, nodes, count, turn));
    }

    /** Stops the clients once they were served after the last fault. Throws if not one of them was ever answered. */
    public void stopClients() {
        List<ServiceClients> all = List.copyOf(clients);
        if (!all.isEmpty() && all.stream().noneMatch(ServiceClients::isBroken)) {
            traffic.awaitRecovery(described.startLimit);
            all.forEach(ServiceClients::awaitTurnsAfterLastFault);
        }
        clients.clear();
        all.forEach(ServiceClients::close);
        traffic.forgetOperations();
        all.forEach(ServiceClients::requireAnswers);
    }

    /** Cuts these nodes off from all others until the end of the block: links refuse, and close open connections. */
    public Injected cut(int... ids) {
        return cut(CutMode.REFUSE, ids);
    }

    /** As {@link #cut(int...)}, by refusal or by silence. */
    public Injected cut(CutMode mode, int... ids) {
        return new Cut(links(), around(ids), mode).in(c);
    }

    /** Delays whatever these nodes and all others send each other, until the end of the block. */
    public Injected delay(Duration latency, int... ids) {
        return new Latency(links(), around(ids), (int) latency.toMillis(), 0).in(c);
    }

    /** The links of all services of the case, for other faults: {@code new Bandwidth(cluster.links(), …).in(c)}. */
    public Links links() {
        return CaseLinks.of(c).links();
    }

    private List<Link> around(int... ids) {
        Set<String> names = Arrays.stream(ids).mapToObj(id -> node(id).name()).collect(Collectors.toSet());
        return links().around(names);
    }

    @Override
    protected void judgeAtEnd() {
        if (!served) return;
        super.judgeAtEnd();
        traffic.requireAcceptedWrite(described.name);
        clients.forEach(group -> group.withoutAnswers().ifPresent(c::untested));
    }

    @Override
    public void close() {
        clients.forEach(ServiceClients::close);
        super.close();
    }

    @Override
    protected void end() {
        if (!described.judged) nodes.forEach(n -> n.process().discard());
        processes.close();
        CaseLinks.of(c).end(nodes.stream().map(ServiceNode::name).collect(Collectors.toSet()));
    }
}
