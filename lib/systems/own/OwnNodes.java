package systems.own;

import cluster.Node;
import cluster.NodeStart;
import cluster.OlderRelease;
import cluster.Port;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployment;
import deploy.NodeGroup;
import driver.Place;
import driver.Server;
import driver.Told;
import driver.yaml.YamlServer;
import hunt.AdminAction;
import hunt.UnavailableAction;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import kit.Case;
import kit.ChildProcess;
import kit.ClientThreads;
import kit.NetworkChoice;
import kit.Options;
import kit.Patience;
import kit.Processors;
import kit.SetupError;
import kit.Skipped;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.text.Causes;
import links.Link;
import systems.kv.Status;
import systems.quorum.DeployedDriver;
import systems.quorum.NodeView;

/** The nodes of a server of one's own, whatever its kind: where they are, how they run, and what they tell. */
public class OwnNodes extends DeployedDriver {
    /** Of what a request may take. */
    private static final double LOOK = 0.3;

    private static final Duration LISTEN_LIMIT = Duration.ofSeconds(20);
    private static final long AGAIN_NANOS = 200_000_000;
    private final List<Integer> ids;
    private final OwnServer<? extends Server> own;
    private final Server server;
    private final UnaryOperator<Place> places;
    private final ExecutorService looks = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<Integer> started = ConcurrentHashMap.newKeySet();
    private final Set<Integer> answered = ConcurrentHashMap.newKeySet();
    private volatile String notFormed = "";
    private volatile boolean formed;
    /** Whether any node has told such a thing. */
    private volatile boolean terms;

    private volatile boolean applied;
    private volatile boolean namesLeaders;

    /** Prepares addresses, folders and command lines; no local process is started. */
    public OwnNodes(Case c, Deployment deployment, NodeGroup group, OwnServer<? extends Server> own) {
        this(c, deployment, group, own, group.ids(), place -> place);
    }

    /** As above, where only the founders are members at first. The driver gets the places that the function makes. */
    public OwnNodes(
            Case c,
            Deployment deployment,
            NodeGroup group,
            OwnServer<? extends Server> own,
            List<Integer> founders,
            UnaryOperator<Place> wrapper) {
        super(c, deployment);
        Map<Integer, Place> wrapped = new ConcurrentHashMap<>();
        places = place -> wrapped.computeIfAbsent(place.id(), _ -> wrapper.apply(place));
        this.own = own;
        ids = founders;
        server = own.server();
        c.closeAtEnd(looks::shutdownNow);
        deployment.add(group, new DriverSpec(c, own, group, founders, places, id -> view(id).answered()));
        String release = release();
        if (!release.isEmpty()) c.runsRelease(release);
        deployment.tolerates(server.faultModel(place(ids.getFirst())));
        if (deployment.hasLinks()) useLinks(deployment.links());
        if (!deployment.site().isJoined()) ids.forEach(id -> process(id).afterEachStart(() -> hasStarted(id)));
    }

    /** Empty if it is not known. */
    private String release() {
        if (server instanceof YamlServer yaml && !yaml.declaredRelease().isEmpty()) return yaml.declaredRelease();
        if (!deployment.site().isLocal()) return "";
        Place node = place(ids.getFirst());
        if (server instanceof YamlServer yaml) return c.release().isEmpty() ? yaml.askRelease(node) : c.release();
        List<String> command = server.versionCommand(node);
        if (command.isEmpty() || OperatingSystem.onPath(command.getFirst()).isEmpty()) return "";
        return ChildProcess.output(command);
    }

    /** Gives each node a host if that costs nothing, and the driver passes its check there. Returns whether it did. */
    static boolean takesOwnHosts(Case c, Deployment deployment, OwnServer<?> own, DriverCheck.Trials trials) {
        return deployment
                .preferPrivateNetwork(() -> DriverCheck.passesOnOwnHosts(c, own, trials))
                .isKnownToWorkOnOwnHosts();
    }

    /**
     * Checks the driver, and moves the deployment to a private network if it needs one. Returns whether its links can be cut.
     */
    static boolean chooseNetwork(
            Case c, Deployment deployment, OwnServer<?> own, boolean caseCuts, DriverCheck.Trials trials) {
        if (!own.server().fixedPorts().isEmpty())
            deployment.requirePrivateNetwork("its nodes use the same port numbers");
        Optional<String> uncuttable = DriverCheck.once(c, own, caseCuts, trials);
        deployment.allowPrivateNetwork();
        if (caseCuts) uncuttable.ifPresent(deployment::requirePrivateNetwork);
        return deployment.isOnPrivateNetwork() || uncuttable.isEmpty();
    }

    /** Skips the case if the nodes have hosts of their own, and the driver was written for loopback. */
    @Override
    public void requireReachable() {
        if (!deployment.isOnPrivateNetwork() || deployment.isKnownToWorkOnOwnHosts()) return;
        if (server.fixedPorts().isEmpty() && c.options().network() == NetworkChoice.AUTO)
            c.skipIfSetUpFails(own.name()
                    + " needs a private network for this case, and does not start there (node.hostOf(port)"
                    + " must replace 127.0.0.1)");
        int first = ids.getFirst();
        Patience.lastWhile(
                closed -> closed
                        && process(first).isAlive()
                        && deployment.boundToLoopback(first).isEmpty(),
                LISTEN_LIMIT,
                () -> !Port.answers(address(first), Duration.ofSeconds(1)));
        ids.forEach(id -> deployment.boundToLoopback(id).ifPresent(why -> {
            throw new Skipped(own.name() + ": " + why + ": node.hostOf(port) gives it");
        }));
    }

    private void hasStarted(int id) {
        if (started.add(id) && started.size() == ids.size())
            looks.execute(() -> {
                ids.forEach(this::afterStart);
                formed = true;
            });
    }

    /** Again and again until it succeeds, or the case ends: a node that has just begun cannot be asked yet. */
    private void afterStart(int id) {
        while (!looks.isShutdown()) {
            try {
                server.afterStart(place(id), ids);
                notFormed = "";
                return;
            } catch (Exception e) {
                notFormed = "; afterStart() at node " + id + " failed: " + Causes.told(e);
                LockSupport.parkNanos(AGAIN_NANOS);
            }
        }
    }

    /** The node has lost its data: its next start is a first one, which {@code afterStart()} follows. */
    void startsAnew(int id) {
        started.remove(id);
    }

    /** A node that is waited for. If it is late, the error says what to look at. */
    private final class AwaitedNode implements Wait.Server {
        private final int id;

        AwaitedNode(int id) {
            this.id = id;
        }

        @Override
        public void requireAlive() {
            process(id).requireAlive();
        }

        @Override
        public List<NodeStart> pendingStarts() {
            return process(id).pendingStarts();
        }

        @Override
        public SetupError late(String message) {
            Node process = process(id);
            String why = message + notFormed;
            if (!deployment.site().isLocal()) why = "node " + id + " at " + address(id) + ": " + why;
            else
                why += process.listensElsewhere()
                        .map(port -> "; it listens on port " + port + ", and not where"
                                + " command() has to send it: node.at(\"" + clientPort() + "\") is " + address(id))
                        .or(() -> process.listensOnIpv6Only().map(hint -> "; " + hint))
                        .orElse("");
            return SetupError.ofServer("cluster.answers-in-time", why, process.logTail());
        }
    }

    /** Waits until {@code tell()} answers for a node. */
    void awaitAnswer(int id, Duration limit) {
        Wait.until("tell() answers for node " + id, limit, new AwaitedNode(id), () -> Seen.done(tell(id)));
        if (answered.add(id) && answered.containsAll(ids))
            SharedFiles.requireNone(
                    ids.stream().map(this::process).toList(),
                    Path.of("").toAbsolutePath(),
                    c.workspace().dataFolder());
    }

    /** Whether {@code afterStart()} has succeeded at each node, or is not needed. */
    public boolean isFormed() {
        return formed || deployment.site().isJoined();
    }

    /** Why the nodes are no cluster, as the end of a sentence; empty where nothing hinders them. */
    public String notFormed() {
        return notFormed;
    }

    public Place place(int id) {
        return places.apply(deployment.context(id));
    }

    /** Where the driver asks for more than the contract allows, that. */
    @Override
    public Duration longestStop(Duration usual) {
        Duration own = Duration.ofNanos(
                (long) (server.longestStop().toNanos() * c.options().timeScale()));
        return own.compareTo(usual) > 0 ? own : usual;
    }

    @Override
    public OlderRelease older(Options options) {
        return own.older(c);
    }

    public String target() {
        return own.name();
    }

    @Override
    public String address(int id) {
        return place(id).at(clientPort());
    }

    String clientPort() {
        return server.ports().getFirst();
    }

    /** @throws Exception that the driver threw, when the node does not serve */
    public Told tell(int id) throws Exception {
        Told told = look(() -> server.tell(place(id)));
        if (told.term().isPresent()) terms = true;
        if (told.applied().isPresent()) applied = true;
        return told;
    }

    /** A node without peers leads, even if it never says so. Once it has named a leader, only its word counts. */
    final OptionalInt orOnlyNode(OptionalInt leader) {
        if (leader.isPresent()) namesLeaders = true;
        return namesLeaders || !isOneNode() ? leader : OptionalInt.of(ids.getFirst());
    }

    final boolean isLocal() {
        return deployment.site().isLocal();
    }

    final boolean isOneNode() {
        return deployment.ids().size() == 1;
    }

    /** What the driver learns of a node in a moment. */
    <T> T look(Callable<T> question) throws Exception {
        return within(LOOK, question);
    }

    /** As {@link #look}, with the whole timeout of a request. */
    <T> T request(Callable<T> question) throws Exception {
        return within(1, question);
    }

    private <T> T within(double shareOfTimeout, Callable<T> question) throws Exception {
        long limitNanos =
                (long) (shareOfTimeout * Processors.stretched(own.request(c)).toNanos());
        try {
            return callDriver(limitNanos, question);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /** Callers take an exception for a node that does not answer, so a failed assertion is reported here. */
    private <T> T callDriver(long limitNanos, Callable<T> call) throws ExecutionException, TimeoutException {
        try {
            return Clients.within(looks, System.nanoTime() + limitNanos, call);
        } catch (ExecutionException e) {
            ClientThreads.reportAssertion(e.getCause());
            throw e;
        }
    }

    /** The optional methods that the driver has for hunts. */
    public Map<String, AdminAction> actions() {
        Map<String, AdminAction> actions = new TreeMap<>();
        if (own.overrides("compact")) actions.put("compact", (node, _) -> server.compact(place(node)));
        if (own.overrides("transferLeadership"))
            actions.put(
                    "transfer-leader",
                    UnavailableAction.below(
                            2,
                            ids.size(),
                            AdminAction.transfer(
                                    ids, (to, leader) -> server.transferLeadership(place(leader), place(to)))));
        return actions;
    }

    /** Limits a call of the driver to the time of a request. */
    void call(Unchecked.Action action) throws ExecutionException, TimeoutException {
        callDriver(Processors.stretched(own.request(c)).toNanos(), () -> {
            action.run();
            return true;
        });
    }

    public boolean tellsTerms() {
        return terms;
    }

    public boolean tellsApplied() {
        return applied;
    }

    public NodeView view(int id) {
        return toldStatus(id).view();
    }

    public Status status(int id) {
        return toldStatus(id);
    }

    private Status toldStatus(int id) {
        try {
            Told told = tell(id);
            var view = new NodeView(id, true, told.leader(), told.term(), Instant.now());
            var none = OptionalLong.empty();
            return new Status(view, "", new TreeSet<>(ids), Set.of(), false, none, told.applied(), none);
        } catch (Exception e) {
            if (Thread.currentThread().isInterrupted()) throw new SetupError("interrupted", e);
            return Status.of(NodeView.noAnswer(id, OptionalInt.empty())); // it does not serve
        }
    }

    /** What carries the words between two nodes, whichever of them dials, by whichever port. */
    Link busiest(int one, int other) {
        List<Link> between = links().between(Set.of("" + one), Set.of("" + other));
        return Collections.max(between, Comparator.comparingInt(links()::connections));
    }
}
