package deploy;

import cluster.Cluster;
import cluster.Node;
import cluster.OlderRelease;
import com.google.common.base.Suppliers;
import deploy.NodeGroup.Member;
import driver.FaultModel;
import fault.BreakableNode;
import fault.MissedFaults;
import fault.states.Rollback;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kit.Case;
import kit.NetworkChoice;
import kit.SetupError;
import kit.Skipped;
import kit.Together;
import kit.Unchecked;
import kit.UsageError;
import kit.os.Sockets;
import kit.simulated.Simulator;
import links.Links;
import links.netns.Fabric;
import search.Choices;

/**
 * The nodes of one server under test, with their network, disks, clocks and releases (docs/reference/faults.md).
 *
 * <pre>
 * var deployment = Deployment.local(c).onLossyDisks(true);
 * deployment.add("store", node -> Launch.of(List.of("store", node.address())).inNodeFolder());
 * deployment.start();
 * deployment.node(1).losePower();
 * </pre>
 */
public final class Deployment implements Deployed, AutoCloseable {
    private final Case c;
    private final Site site;
    private final NodeFolders folders;
    private final CaseLinks caseLinks;
    private final NavigableMap<Integer, BreakableNode> nodes = new ConcurrentSkipListMap<>();
    private final Map<Integer, String> roles = new ConcurrentHashMap<>();
    /** The nodes that it has prepared, and so has to end. */
    private final Map<Integer, Site.Placed> placed = new ConcurrentSkipListMap<>();

    private final Supplier<Choices> choices;
    private FaultModel faultModel = FaultModel.STANDARD;
    private boolean linked;
    private boolean movable;
    private boolean worksOnOwnHosts;
    private Optional<PrivateNetwork> privateNetwork = Optional.empty();
    private Network network;
    private boolean closed;
    private volatile boolean judged;

    public Deployment(Case c, Site site) {
        this.c = c;
        this.site = site;
        folders = new NodeFolders(c);
        Optional<Choices> drawn = c.context().find(Choices.class);
        choices = Suppliers.memoize(() -> drawn.orElseGet(() -> Choices.of(c)));
        caseLinks = CaseLinks.of(c);
        useNetwork(new Network(c, this::sharedLinks, id -> node(id).process().id()));
        c.closeAtEnd(this);
    }

    /** An empty deployment on this machine. */
    public static Deployment local(Case c) {
        return new Deployment(c, new LocalSite());
    }

    /** Whether nodes that are added from now on get links that faults can act on. */
    public Deployment withLinks(boolean wanted) {
        linked = wanted;
        return this;
    }

    /** Whether the folders of nodes that are added from now on are disks that can lose power, run full and be slow. */
    public Deployment onLossyDisks(boolean wanted) {
        folders.makeLossy(wanted);
        return this;
    }

    /** Whether the nodes have disks that can lose power. */
    public boolean isOnLossyDisks() {
        return folders.areLossy();
    }

    /**
     * Declares that the server takes its addresses from its {@link NodeContext}. It then gets a private network under
     * {@code --network private}, or once it turns out to need one. To be called before nodes are added.
     */
    public Deployment allowPrivateNetwork() {
        movable = site.isLocal() && c.context().find(LoopbackOnly.class).isEmpty();
        if (!movable) return this;
        boolean asked = c.options().network() == NetworkChoice.PRIVATE;
        return asked || Fabric.here().isEntered() ? requirePrivateNetwork("--network private was given") : this;
    }

    /**
     * Gives each node a host of its own if the case need not start again for that, as in a simulation, and if the
     * server is known to work there. To be called before nodes are added.
     */
    public Deployment preferPrivateNetwork(BooleanSupplier serverWorksThere) {
        if (!site.isLocal() || isOnPrivateNetwork() || !PrivateNetwork.isAtHand(c)) return this;
        worksOnOwnHosts = serverWorksThere.getAsBoolean();
        return worksOnOwnHosts ? usePrivateNetwork() : this;
    }

    /** Whether {@link #preferPrivateNetwork} has moved it, so that the network does not excuse a failed start. */
    public boolean isKnownToWorkOnOwnHosts() {
        return worksOnOwnHosts;
    }

    /** Gives each local node a host of its own, for which the case may start again. It is skipped if that is impossible. */
    public Deployment requirePrivateNetwork(String reason) {
        if (!site.isLocal() || isOnPrivateNetwork()) return this;
        PrivateNetwork.unavailable(c).ifPresent(why -> {
            throw new Skipped(reason + ", and there is no private network: " + why);
        });
        if (!Fabric.here().isEntered()) throw c.relaunchOnPrivateNetwork(reason);
        return usePrivateNetwork();
    }

    /** Keeps a server that binds all interfaces out of reach. The case may start again in a network namespace. */
    public Deployment requireIsolation(String reason) {
        if (Simulator.isInside() || Fabric.here().isEntered() || hasOnlyLoopback()) return this;
        PrivateNetwork.unavailable(c).ifPresent(why -> {
            throw new SetupError(reason + ", so it runs only in a network namespace, and there is none: " + why);
        });
        throw c.relaunchOnPrivateNetwork(reason);
    }

    private static boolean hasOnlyLoopback() {
        return Unchecked.get(() -> NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .allMatch(InetAddress::isLoopbackAddress));
    }

    private Deployment usePrivateNetwork() {
        if (!nodes.isEmpty()) throw new SetupError("request the private network before adding nodes");
        var own = new PrivateNetwork(c);
        privateNetwork = Optional.of(own);
        connectBy(() -> own.links().requiringTraffic());
        return this;
    }

    /** In a random schedule, an idle link alone is no sign that the nodes go around the proxies. */
    void faultMissed(Optional<String> bypass) {
        if (bypass.isPresent() || !MissedFaults.areTolerated(c))
            proxiesAreBypassed(bypass.orElse("no node used the proxies during a fault"));
    }

    /** Starts the case again on a private network if this server can have one, and else notes why not. */
    private void proxiesAreBypassed(String how) {
        if (!movable || closed || Fabric.here().isEntered()) return;
        c.note("no private network: "
                + PrivateNetwork.unavailable(c).orElseThrow(() -> c.relaunchOnPrivateNetwork(how)));
    }

    /** What keeps this machine from partitioning nodes that no proxy separates, if they could be partitioned elsewhere. */
    public Optional<String> obstacleToPartitions() {
        if (!site.isLocal()) return Optional.of("the nodes do not run on this machine");
        return movable ? PrivateNetwork.unavailable(c).map("there is no private network: "::concat) : Optional.empty();
    }

    public boolean isOnPrivateNetwork() {
        return privateNetwork.isPresent();
    }

    Optional<PrivateNetwork> privateNetwork() {
        return privateNetwork;
    }

    /** The links between its nodes, for a cluster that proves by itself that they carry its traffic. */
    public Links links() {
        return privateNetwork.map(PrivateNetwork::links).orElseGet(network::links);
    }

    private Links sharedLinks() {
        if (!caseLinks.exist() && nodes.size() > 1) proxiesAreBypassed("the nodes find each other without proxies");
        if (!caseLinks.exist() && !linked) throw new SetupError(Network.NO_LINKS);
        Links links = caseLinks.links();
        links.onBypass(this::faultMissed);
        return links;
    }

    private Packets packets() {
        if (!movable && !isOnPrivateNetwork())
            throw new Skipped(
                    "packet faults need a private network, which is available for local services, drivers and etcd");
        requirePrivateNetwork("the case has faults on packets");
        return new Packets(c, this);
    }

    /** The ports of these nodes: on their own hosts, or on loopback addresses, there behind proxies if they are linked. */
    public Addresses addresses(NodeGroup group, boolean behindProxies) {
        privateNetwork.ifPresent(own -> own.add(group));
        return c.closeAtEnd(privateNetwork
                .map(own ->
                        Addresses.onHosts(group.ids(), id -> own.endpoint(id).address()))
                .orElseGet(() -> new Addresses(group.ids(), behindProxies, group.prefix())));
    }

    /** Explains why nobody reaches a node on its private host, if it has bound its first port to loopback. */
    public Optional<String> boundToLoopback(int id) {
        Node process = node(id).process();
        return privateNetwork
                .filter(own -> own.host(id)
                        .loopbackOnlyPorts()
                        .contains(Sockets.address(process.address()).getPort()))
                .map(_ -> "on the private network " + process
                        + " listens on loopback only. Let it bind and advertise the host of its address, "
                        + process.address() + ", in place of 127.0.0.1");
    }

    public boolean hasLinks() {
        return linked;
    }

    /** The settings of its nodes that hunts draw. */
    public Choices choices() {
        return choices.get();
    }

    public FaultModel faultModel() {
        return faultModel;
    }

    /** Declares the faults under which the server, with its present settings, keeps its guarantees. */
    public void tolerates(FaultModel model) {
        faultModel = model;
    }

    /** A hunt has checked each round, and may leave nodes broken: the cluster skips the checks at its end. */
    public void markJudged() {
        judged = true;
    }

    public boolean isJudged() {
        return judged || c.context().find(Rollback.class).isPresent();
    }

    public Site site() {
        return site;
    }

    /** Creates the empty folders of nodes with these names, for a server that fills them before it adds its nodes. */
    public void createFolders(List<String> names) {
        folders.create(names);
    }

    /** Takes folders of the case for the nodes that will be named after them. */
    public void useFolders(List<Path> empty) {
        folders.use(empty);
    }

    /** The data folder of a local node. No other node of the case has had it. */
    public Path folder(String name) {
        return folders.of(name);
    }

    /** Prepares further nodes, also while others run. None is started. */
    public List<Node> add(NodeGroup group, ServerSpec server) {
        if (group.members().isEmpty()) throw new UsageError("a cluster needs at least one node");
        if (!Collections.disjoint(group.ids(), ids()))
            throw new SetupError("the ids " + group.ids() + " overlap those of the nodes " + ids());
        folders.mountIfLossy(group.members().stream().map(Member::name).toList());
        var plan = new Site.Plan(c, this, group, server);
        site.place(plan).forEach(node -> placed.put(node.context().id(), node));
        for (Member member : group.members()) {
            Site.Placed node = placed.get(member.id());
            manage(member.id(), member.role(), new BreakableNode(c, node.process(), () -> plan.serves(node.context())));
        }
        return group.ids().stream().map(id -> node(id).process()).toList();
    }

    /** Prepares one further node, with the next id. */
    public Node add(String name, ServerSpec server) {
        return add(new NodeGroup(List.of(new Member(nextId(), name, NodeGroup.NODE))), server)
                .getFirst();
    }

    public int nextId() {
        return nodes.isEmpty() ? 1 : nodes.lastKey() + 1;
    }

    /** Lets all faults of a node go through this object, by which a kind of server knows it. */
    public <N extends BreakableNode> N manage(int id, String role, N node) {
        nodes.put(id, node);
        roles.put(id, role);
        caseLinks.register(node.process());
        return node;
    }

    /** As above, for the node of that process; an unknown one gets the next id. */
    public <N extends BreakableNode> N manage(String role, N node) {
        int id = ids().stream()
                .filter(it -> node(it).process() == node.process())
                .findFirst()
                .orElseGet(this::nextId);
        return manage(id, role, node);
    }

    /** Lets all nodes begin as this release, so that they can be upgraded. */
    public void beginAs(OlderRelease release) {
        nodes().forEach(node -> node.begin(release));
    }

    /** Spawns these nodes in this order, and waits for nothing. */
    public void launch(Collection<Integer> ids) {
        ids.forEach(id -> node(id).process().start());
    }

    /** Starts all nodes that are down, and waits until they serve. */
    public Deployment start() {
        c.closeAtEnd(this); // again, so that nodes end before their links and disks
        List<BreakableNode> down = nodes().stream().filter(node -> !node.runs()).toList();
        down.forEach(node -> node.process().judged());
        down.forEach(BreakableNode::launch);
        down.forEach(BreakableNode::awaitReady);
        c.served();
        return this;
    }

    /** All running nodes lose power at the same time. */
    public void losePower() {
        Together.each(nodes().stream().filter(BreakableNode::runs).toList(), BreakableNode::losePower);
    }

    @Override
    public Deployment deployment() {
        return this;
    }

    public List<Integer> ids() {
        return List.copyOf(nodes.keySet());
    }

    public List<Integer> ids(String role) {
        return ids().stream().filter(id -> role(id).equals(role)).toList();
    }

    public String role(int id) {
        return roles.get(id);
    }

    public List<BreakableNode> nodes() {
        return List.copyOf(nodes.values());
    }

    @Override
    public BreakableNode node(int id) {
        if (nodes.isEmpty()) throw new Skipped("it injects faults, and this case did not start the server");
        if (!nodes.containsKey(id)) throw new SetupError("no node " + id + " among " + nodes.keySet());
        return nodes.get(id);
    }

    public NodeContext context(int id) {
        return placed.get(id).context();
    }

    @Override
    public Network network() {
        return network;
    }

    public <N extends Network> N useNetwork(N own) {
        network = own;
        own.selectPacketsBy(this::packets);
        return own;
    }

    /** Takes links whose ends are named by the ids of nodes. */
    public void connectBy(Supplier<Links> links) {
        useNetwork(new Network(c, links, String::valueOf));
    }

    /** The address by which one local node or client reaches a port of another: that of a link, if links are wanted. */
    public String link(String from, String to, String port, String upstream) {
        if (isOnPrivateNetwork()) return privateNetwork.get().route(upstream);
        return linked ? caseLinks.between(from, to, port, upstream) : upstream;
    }

    /** The address by which clients reach a node that has no peers, so that network faults act on their connections. */
    public String linkFromClients(Node node) {
        String address = link("clients", node.id(), NodeContext.CLIENT_PORT, node.address());
        caseLinks.open();
        return address;
    }

    /** An address that a node can advertise to all these peers, each of which is led over a link of its own. */
    public String advertise(String name, String upstream, List<String> peers) {
        if (!linked) return upstream;
        Map<String, String> links = new HashMap<>();
        for (String peer : peers) if (!peer.equals(name)) links.put(peer, link(peer, name, "peer", upstream));
        return c.closeAtEnd(new SourceRouter(this::nodes, links, upstream).listen(name))
                .address();
    }

    /** Ends its nodes and their links, so that further nodes can have the same names. */
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        List<Node> own = placed.values().stream().map(Site.Placed::process).toList();
        new Cluster(own, false).close();
        caseLinks.end(own);
        privateNetwork.ifPresent(PrivateNetwork::close);
    }

    public List<Node> processes() {
        return nodes().stream().map(BreakableNode::process).toList();
    }
}
