package systems.own;

import cluster.Cluster;
import cluster.LossyDisks;
import cluster.OlderRelease;
import cluster.Wait.Seen;
import deploy.NodeGroup;
import deploy.remote.RemoteSite;
import driver.AnyClient;
import driver.SessionServer;
import hunt.Round;
import hunt.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import kit.Case;
import kit.Patience;
import kit.SetupError;
import kit.Skipped;
import kit.Together;
import kit.UsageError;
import links.Links;
import systems.quorum.JudgedCluster;
import workload.ClientGroup;
import workload.LoadControl;
import workload.LoadShape;
import workload.Workload;
import workload.WorkloadRunner;

/** The nodes of a {@link SessionServer} and its clients. A kind of server adds its requests and its history. */
public abstract class DrivenCluster<T extends SessionServer, S extends Session<?>> extends JudgedCluster {
    /** A case names these at the start of a cluster, beside the features that it needs. */
    public enum Need {
        LINKS,
        LOSSY_DISKS,
        TWO_RELEASES,
        /** Links and lossy disks as far as the server and the machine allow, for a hunt. */
        AVAILABLE_FAULTS,
        /** As {@link #AVAILABLE_FAULTS}, without lossy disks. */
        AVAILABLE_LINKS
    }

    protected final T server;
    final OwnServer<T> driver;
    final OwnNodes own;
    final Function<AnyClient, AnyClient> defects;
    final Set<Session<?>> sessions = ConcurrentHashMap.newKeySet();
    final AtomicInteger clientsSoFar = new AtomicInteger();
    private final AtomicInteger nextNode = new AtomicInteger();
    private final long began = System.nanoTime();
    private final List<DrivenNode> nodes;
    private Progress progress = new Progress();
    /** Runs the work of a fixed case. */
    private Optional<WorkloadRunner> runner = Optional.empty();

    private int workers;
    private volatile SetupError unfinishedDriver;
    private final boolean mustCut;
    private boolean served;
    private long progressSinceNanos = began;

    /** @param syncs the feature of a server that keeps what it has acknowledged through a power loss */
    protected DrivenCluster(Case c, DrivenSystem<T> system, Enum<?> syncs, List<Enum<?>> needs) {
        super(c, RemoteSite.deployment(c));
        defects = Planted.chosen(c, system.planted());
        driver = c.settingUp(() -> system.load(c, c.options().targetVersion()));
        server = driver.server();
        for (Enum<?> need : needs) if (!(need instanceof Need) && !has(need)) throw new Skipped(lacks(need));
        List<Integer> ids = IntStream.rangeClosed(1, c.options().nodesOr(server.nodes()))
                .boxed()
                .toList();
        if (ids.isEmpty()) throw new UsageError("a cluster needs a node: --nodes or the driver's nodes() gives none");
        if (needs.contains(Need.LINKS) && ids.size() == 1) throw new Skipped(Skipped.NEEDS_PEERS);
        deployment.allowPrivateNetwork();
        if (!server.fixedPorts().isEmpty()) deployment.requirePrivateNetwork("its nodes use the same port numbers");
        if (needs.contains(Need.LINKS) && server.peerPorts().isEmpty())
            deployment.requirePrivateNetwork("the driver names no peer ports");
        boolean hasPeers = ids.size() > 1
                && (deployment.isOnPrivateNetwork() || !server.peerPorts().isEmpty());
        if (needs.contains(Need.LINKS) && !hasPeers)
            throw new Skipped(driver.name() + " has no links between nodes that could be partitioned");
        mustCut = needs.contains(Need.LINKS);
        Optional<OlderRelease> older =
                needs.contains(Need.TWO_RELEASES) ? Optional.of(driver.older(c)) : Optional.empty();
        boolean all = needs.contains(Need.AVAILABLE_FAULTS);
        deployment
                .withLinks(needs.contains(Need.LINKS) || ((all || needs.contains(Need.AVAILABLE_LINKS)) && hasPeers))
                .onLossyDisks(needs.contains(Need.LOSSY_DISKS)
                        || (all && has(syncs) && LossyDisks.unavailable(c).isEmpty()));
        own = new OwnNodes(c, deployment, NodeGroup.numbered("", ids), driver);
        if (deployment.hasLinks()) deployment.network().requireTraffic();
        nodes = ids.stream()
                .map(id -> new DrivenNode(c, own, id, own.process(id).id(), bound(), seconds(30)))
                .map(node -> deployment.manage(NodeGroup.NODE, node))
                .toList();
        older.ifPresent(deployment::beginAs);
        consistsOf(new Cluster(ids.stream().map(own::process).toList()));
    }

    /** Starts all nodes and waits until each answers the trial. Until then a failure is one of the set-up. */
    protected final void start(Consumer<S> trial) {
        c.closeAtEnd(this);
        deployment.launch(deployment.ids());
        requireReachable(own);
        c.setUp(() -> nodes.forEach(DrivenNode::awaitReady));
        List<DrivenNode> untried = new ArrayList<>(nodes);
        waiting.setUp("a client of " + driver.name() + " is served at each node", bound(), () -> {
            for (; !untried.isEmpty() && unfinishedDriver == null; untried.removeFirst())
                try (S client = open(untried.getFirst().id())) {
                    trial.accept(client);
                }
            return own.notFormed().isEmpty() ? Seen.done(true) : Seen.notYet("no cluster" + own.notFormed());
        });
        requireWholeDriver();
        if (mustCut && server.peerPorts().isEmpty()) requirePeerConnections();
        LossyDisks.settle(c);
        served = true;
    }

    /** Nodes may cooperate without a network, such as through a shared folder. */
    private void requirePeerConnections() {
        Links links = own.links();
        boolean connected = Patience.lastWhile(
                seen -> !seen, seconds(3), () -> links.all().stream().anyMatch(link -> links.connections(link) > 0));
        if (!connected) throw new Skipped(driver.name() + " has no links between nodes that could be partitioned");
    }

    /** Connects a client at this node, counted round and round. */
    protected abstract S open(int node);

    List<Integer> idsFrom(int node) {
        return nodes.stream().map(n -> (n.id() + node - 2) % nodes.size() + 1).toList();
    }

    long now() {
        return System.nanoTime() - began;
    }

    /** Ends the case, also from within a wait: a method that the driver lacks is no fault of the server. */
    void driverLacks(UnsupportedOperationException missing) {
        unfinishedDriver = new SetupError("the driver " + driver.name() + " lacks " + missing.getMessage(), missing);
        throw unfinishedDriver;
    }

    boolean hasUnfinishedDriver() {
        return unfinishedDriver != null;
    }

    void requireWholeDriver() {
        if (unfinishedDriver != null) throw unfinishedDriver;
    }

    private <A> A within(String check, Callable<Seen<A>> probe) {
        Seen<A> seen = waiting.within(check, bound(), () -> {
            Seen<A> now = unfinishedDriver == null ? probe.call() : Seen.notYet("");
            return now.value().isPresent() || unfinishedDriver != null ? Seen.done(now) : Seen.notYet(now.words());
        });
        return seen.value().orElseThrow(() -> unfinishedDriver);
    }

    /** Tries at one node after the other until a try succeeds; a failed check if none does within the bound. */
    protected final <A> A atAnyNode(IntFunction<A> attempt) {
        return within("serves-in-time", () -> Seen.done(attempt.apply(nextNode.incrementAndGet())));
    }

    /** A new client; each is at the next node. */
    public S client() {
        return atAnyNode(this::open);
    }

    /** Asks by a new client, and again by another one while that fails, as it may soon after a fault. */
    public <A> A patiently(Function<S, A> question) {
        return atAnyNode(node -> {
            try (S client = open(node)) {
                return question.apply(client);
            }
        });
    }

    /** Starts clients that take turns from now on, each at the next node. A turn returns whether it got work done. */
    public void work(String role, int clients, Predicate<S> turn) {
        startWork(steadyLoad().writers(role, new CaseTurn<>(turn)).count(clients));
        workers += clients;
    }

    /** Starts clients of a fixed case. Their sessions keep the history. */
    protected final void startWork(ClientGroup<?> clients) {
        if (runner.isEmpty()) runner = Optional.of(steadyRunner());
        runner.orElseThrow().start(clients);
    }

    protected final WorkloadRunner steadyRunner() {
        return new WorkloadRunner(c, LoadControl.STEADY, c.seed()).withoutHistory();
    }

    protected final SessionLoad<S> steadyLoad() {
        return load(LoadShape.LIGHT, SessionLoad.USUAL_GAP_MS, (_, _) -> {});
    }

    private SessionLoad<S> load(LoadShape shape, int gapMs, ObjLongConsumer<String> checked) {
        return new SessionLoad<>(new SessionConnector<>(this), idsFrom(workers + 1), progress, shape, gapMs, checked);
    }

    /** Stops the work, once clients have got some done since the last fault: their history must cover it. */
    protected final void finishWork() {
        if (c.lastFaultNanos().stream().anyMatch(fault -> fault > progressSinceNanos)) carriesOn();
        stopWork();
    }

    /** What the clusters of a hunt need. */
    protected static Need[] needsOf(Target.Setup setup) {
        if (!setup.links()) return new Need[0];
        return new Need[] {setup.lossyDisks() ? Need.AVAILABLE_FAULTS : Need.AVAILABLE_LINKS};
    }

    /** This cluster in a hunt, with a new workload for each round, and a check before the cluster ends. */
    protected final Target inRounds(BiFunction<Round, SessionLoad<S>, Workload> workload, Runnable finalCheck) {
        c.closeAtEnd(this::closeClients);
        boolean hasLeader = nodes.stream().anyMatch(node -> own.view(node.id()).isLeader());
        return new DrivenTarget(
                deployment, own, hasLeader, round -> workload.apply(round, beginLoad(round)), finalCheck);
    }

    private SessionLoad<S> beginLoad(Round round) {
        progress = new Progress();
        int gapMs = round.choices().choose("turn-gap-ms", SessionLoad.USUAL_GAP_MS, 5, 100);
        return load(round.load(), gapMs, round::checked);
    }

    /** Lets each working client finish its turn. */
    public void stopWork() {
        if (runner.isEmpty()) return;
        try (WorkloadRunner stopping = runner.get()) {
            runner = Optional.empty();
            progress = new Progress();
            workers = 0;
            stopping.stop();
        }
    }

    /** Checks that the working clients of each role get more done, within the bound. */
    public void carriesOn() {
        progressSinceNanos = System.nanoTime();
        within("serves-in-time", progress.probe());
    }

    /** Lets clients work while a node is away. They must get more done if the cluster is large enough to fail over. */
    public void carriesOnWithout(DrivenNode away) {
        pass(seconds(away.runs() ? 6 : 1)); // silence must outlast a lease and a request's time-out
        if (nodes.size() >= (away.runs() ? 3 : 2)) within("fails-over-in-time", progress.probe());
    }

    /** Starts all nodes that are down, side by side, and waits until they answer. */
    public void restart() {
        List<DrivenNode> down = nodes.stream().filter(node -> !node.runs()).toList();
        processes.requireAlive();
        deployment.launch(down.stream().map(DrivenNode::id).toList());
        c.setUp(() -> down.forEach(DrivenNode::awaitReady));
    }

    public List<DrivenNode> nodes() {
        return nodes;
    }

    @Override
    public DrivenNode node(int id) {
        return (DrivenNode) deployment.node(id);
    }

    public boolean has(Enum<?> feature) {
        return server.features().contains(feature);
    }

    private String lacks(Enum<?> feature) {
        return driver.name() + " does not promise " + feature + " in features()";
    }

    /** A step for servers that have this feature; for others a note says that it is left out. */
    public void step(Enum<?> feature, String title, Case.Work work) {
        if (has(feature)) c.step(title, work);
        else c.note("left out: " + title + "; " + lacks(feature));
    }

    /** So many seconds, times {@code --time-scale}. */
    public Duration seconds(int seconds) {
        return Duration.ofMillis((long) (seconds * 1e3 * c.options().timeScale()));
    }

    /** The time in which a cluster must serve, after a start or a fault. */
    public Duration bound() {
        return seconds(60);
    }

    @Override
    protected void judgeAtEnd() {
        if (served) super.judgeAtEnd();
    }

    @Override
    protected void closeClients() {
        try {
            stopWork();
        } finally {
            Together.each(List.copyOf(sessions), Session::close);
        }
    }

    @Override
    protected void end() {
        nodes.forEach(node -> node.process().discard());
        deployment.close();
    }
}
