package systems.service;

import cluster.Cluster;
import cluster.LossyDisks;
import cluster.OlderRelease;
import deploy.Deployment;
import deploy.Launch;
import deploy.NodeContext;
import deploy.NodeGroup;
import deploy.NodeGroup.Member;
import deploy.ServerSpec;
import deploy.remote.RemoteSite;
import history.linear.Model;
import java.net.ConnectException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import kit.Case;
import kit.NetworkChoice;
import kit.SetupError;
import kit.Unchecked;
import kit.os.ClassPath;
import links.Links;
import systems.quorum.JudgedCluster;
import workload.Connector;

/** The running nodes of a {@link Service}, clients that ask them, and what is broken between them. */
public final class ServiceCluster extends JudgedCluster {
    private final Service described;
    final ServiceTraffic traffic;
    private final List<ServiceNode> nodes = new CopyOnWriteArrayList<>();
    private final List<ServiceClients> clients = new ArrayList<>();
    /** Whether an end that nobody asked for is a finding from now on. */
    private boolean served;

    /** Prepares addresses, folders and command lines; nothing is started. */
    ServiceCluster(Service described) {
        super(described.c, deploymentOf(described));
        this.described = described;
        traffic = new ServiceTraffic(c);
        requireNameOfItsOwn();
        add(founders());
        deployment.tolerates(described.faultModel);
        if (described.upgradable) deployment.beginAs(OlderRelease.ofProgram(c.options()));
    }

    /** {@code --on} moves the service that a case is about, and none beside a server of another kind. */
    private static Deployment deploymentOf(Service described) {
        Case c = described.c;
        boolean moves = described.judged
                && c.options().on().isPresent()
                && c.options().driver().isEmpty();
        Deployment deployment = moves ? RemoteSite.deployment(c) : Deployment.local(c);
        if (described.network == NetworkChoice.PRIVATE)
            deployment.requirePrivateNetwork("the service asks for a host for each node");
        if (described.network == NetworkChoice.AUTO && described.judged) deployment.allowPrivateNetwork();
        return deployment.withLinks(true).onLossyDisks(described.onLossyDisks);
    }

    /** Logs, cuts and reports know nodes by their names. */
    private void requireNameOfItsOwn() {
        boolean taken = c.open(ServiceCluster.class).stream()
                .anyMatch(other -> !other.closed && other.described.name.equals(described.name));
        if (taken)
            throw new SetupError("a service called \"" + described.name
                    + "\" is already running: give this one another name, as in Service.of(c, \"second\")");
    }

    private List<Member> founders() {
        if (described.roles.isEmpty() && described.count == 1)
            return List.of(new Member(1, described.name, described.name));
        List<Member> members = new ArrayList<>();
        (described.roles.isEmpty() ? Map.of(described.name, described.count) : described.roles)
                .forEach((role, count) -> {
                    for (int i = 0; i < count; i++) members.add(member(members.size() + 1, role));
                });
        return members;
    }

    private Member member(int id, String role) {
        return new Member(id, described.name + id, role);
    }

    private void add(List<Member> members) {
        List<String> roles = Stream.concat(
                        deployment.ids().stream().map(deployment::role),
                        members.stream().map(Member::role))
                .toList();
        deployment.add(new NodeGroup(members), new ServerSpec() {
            @Override
            public Launch launch(NodeContext node) {
                return new ServicePlace(c, deployment, node, roles).launch(described);
            }

            @Override
            public Map<String, Integer> fixedPorts() {
                return described.fixedPorts;
            }

            /** Stock JBang has the classes of the case on the class path, and the other starts in a loader. */
            @Override
            public String classPath() {
                if (!(Thread.currentThread().getContextClassLoader() instanceof URLClassLoader loader))
                    return ClassPath.OWN;
                return ClassPath.of(Stream.of(loader.getURLs())
                        .map(url -> Path.of(Unchecked.get(url::toURI)))
                        .toList());
            }
        });
        for (Member member : members) {
            int id = member.id();
            var node = new ServiceNode(
                    c,
                    id,
                    deployment.node(id).process(),
                    deployment.context(id)::at,
                    described.ready,
                    described.startLimit,
                    described.stopLimit,
                    traffic);
            node.explainSilenceBy(() -> deployment.boundToLoopback(id));
            nodes.add(deployment.manage(member.role(), node));
        }
        consistsOf(new Cluster(nodes.stream().map(ServiceNode::process).toList(), described.judged));
    }

    /** Starts one more node with the next id, and waits until it is ready. Its peers are all nodes before it. */
    public ServiceNode addNode() {
        return addNode(deployment.role(nodes.size()));
    }

    /** As {@link #addNode()}, with another role than that of the last node. */
    public ServiceNode addNode(String role) {
        add(List.of(member(deployment.nextId(), role)));
        c.closeAtEnd(this); // again, so that the node ends before its disk
        nodes.getLast().start();
        return nodes.getLast();
    }

    static <T> T told(ServicePlace place, String word, Service.PerNode<T> what) {
        return Unchecked.orThrow(
                () -> what.of(place), e -> new SetupError(word + "() of " + place.name() + " failed: " + e, e));
    }

    ServiceCluster launch() {
        c.closeAtEnd(this);
        deployment.launch(deployment.ids());
        return this;
    }

    /** Waits until each node is ready, and takes the step after the first start. Called once. */
    public ServiceCluster awaitReady() {
        nodes.forEach(ServiceNode::awaitReady);
        described.first.accept(this);
        LossyDisks.settle(c);
        served = described.judged;
        if (served) c.served();
        return this;
    }

    /** By its number, from 1. */
    @Override
    public ServiceNode node(int id) {
        return nodes.get(id - 1);
    }

    public List<ServiceNode> nodes() {
        return List.copyOf(nodes);
    }

    public List<ServiceNode> nodes(String role) {
        return deployment.ids(role).stream().map(this::node).toList();
    }

    /** For operations that take a node as their connection. They are rejected while its first port is closed. */
    public Connector<ServiceNode> connector() {
        return id -> {
            if (!node(id).accepts()) throw new ConnectException(node(id) + " accepts no connection");
            return node(id);
        };
    }

    /** An object that clients share, such as a lock: this model judges what they ask of it and are told. */
    public <S, A, R> SharedObject<S, A, R> judgedBy(Model<S, A, R> model) {
        return new SharedObject<>(c, this, model);
    }

    /** Clients that take turns from now on, client i at node i, until a judgement or {@link #stopClients}. */
    public void clients(int count, ServiceClients.Turn turn) {
        clients.add(new ServiceClients(c, traffic.control, nodes(), count, turn));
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

    /** The links of all services of the case, for other faults: {@code new Bandwidth(cluster.links(), …).in(c)}. */
    public Links links() {
        return network().links();
    }

    @Override
    protected void judgeAtEnd() {
        if (!served) return;
        super.judgeAtEnd();
        requireEvidence();
    }

    void requireEvidence() {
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
        // discarding a remote node fetches its log
        if (!described.judged || !deployment.site().isLocal())
            nodes.forEach(n -> n.process().discard());
        deployment.close();
    }
}
