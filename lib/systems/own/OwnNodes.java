package systems.own;

import cluster.Node;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Addresses;
import deploy.Addresses.Ports;
import deploy.remote.HostedNode;
import deploy.remote.PacketFilter;
import deploy.remote.RemoteSite;
import driver.Certificate;
import driver.Place;
import driver.Server;
import driver.Told;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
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
import java.util.concurrent.locks.LockSupport;
import kit.Case;
import kit.Causes;
import kit.Processors;
import kit.SetupError;
import kit.Unchecked;
import links.Link;
import links.Question;
import systems.kv.Certificates;
import systems.kv.Status;
import systems.kv.TlsMode;
import systems.log.NodeView;
import systems.quorum.DeployedDriver;
import tls.KeyKind;
import wire.Wire;

/** The nodes of a server of one's own, whatever its kind: where they are, how they run, and what they tell. */
class OwnNodes extends DeployedDriver {
    /** Of what a request may take. */
    private static final double LOOK = 0.3;

    private static final long AGAIN_NANOS = 200_000_000;
    private final Shape shape;
    private final OwnServer<? extends Server> own;
    private final Server server;
    /** By the names that the driver gives them. */
    final Map<String, Ports> ports = new LinkedHashMap<>();

    final Map<String, Ports> peers = new LinkedHashMap<>();
    private final Map<Integer, Place> places = new TreeMap<>();
    private final ExecutorService looks = Executors.newVirtualThreadPerTaskExecutor();
    private Certificates certificates;
    private final Set<Integer> started = ConcurrentHashMap.newKeySet();
    private volatile String notFormed = "";
    /** Whether any node has told such a thing. */
    private volatile boolean terms;

    private volatile boolean applied;

    /** Prepares addresses, folders and command lines; no local process is started. */
    OwnNodes(Case c, Shape shape, OwnServer<? extends Server> own) {
        super(c, new Addresses(shape.ids(), shape.links(), shape.prefix()));
        this.shape = shape;
        this.own = own;
        server = own.server();
        c.closeAtEnd(looks::shutdownNow);
        Optional<RemoteSite> site = RemoteSite.of(c);
        if (site.isEmpty()) {
            server.ports().forEach(port -> ports.put(port, addresses.forClients(0)));
            server.peerPorts().forEach(port -> peers.put(port, addresses.forPeers(port, Question.HTTP, 0)));
            if (shape.links()) {
                openLinks(patient(addresses.between()));
                links().connecting(id -> id.matches("\\d+") ? nodes.get(Integer.valueOf(id)) : null);
            }
            for (int id : shape.ids())
                places.put(
                        id,
                        new OwnPlace(
                                c,
                                id,
                                c.workspace().newDataFolder(shape.name(id)),
                                addresses.writeHosts(id, shown(shape.name(id) + ".hosts")),
                                own.libraries(),
                                this,
                                Map.of()));
            places.forEach((id, place) -> nodes.put(
                    id,
                    Unchecked.orThrow(
                            () -> prepare(place),
                            e -> new SetupError(own.name() + ".command(node " + id + ") failed: " + e, e))));
        } else {
            var plan = new RemoteSite.Plan(
                    c,
                    server,
                    own.libraries(),
                    shape.prefix(),
                    List.copyOf(shape.ids()),
                    shape.wanted(),
                    id -> view(id).answered());
            List<? extends HostedNode> hosted = site.get().nodes(plan);
            for (HostedNode node : hosted) {
                Place place = node.place();
                places.put(place.id(), place);
                nodes.put(place.id(), node);
                if (!site.get().isJoined()) node.afterEachStart(() -> hasStarted(place.id()));
            }
            if (shape.links()) addresses.carriedBy(PacketFilter.between(c, hosted));
        }
    }

    private void hasStarted(int id) {
        if (started.add(id) && started.size() == shape.ids().size())
            looks.execute(() -> shape.ids().forEach(this::afterStart));
    }

    synchronized Certificate certificate(int id) {
        if (certificates == null)
            certificates = Certificates.of(
                    TlsMode.MTLS,
                    c.workspace().newDataFolder(shape.prefix() + "certificates"),
                    KeyKind.EC_P256,
                    shape.ids());
        Certificates.Files files = certificates.files(id);
        return new Certificate(files.authorities(), files.certificate(), files.key());
    }

    private Node prepare(Place place) throws Exception {
        List<String> line = server.command(place, addresses.ids);
        return new Node(c, shape.name(place.id()), addresses.boundBy(place.id()), line, server.environment(place)) {
            @Override
            public synchronized void start(List<String> command, Path folder) {
                super.start(command, folder);
                hasStarted(place.id());
            }
        };
    }

    /** Again and again until it succeeds, or the case ends: a node that has just begun cannot be asked yet. */
    private void afterStart(int id) {
        while (!looks.isShutdown()) {
            try {
                server.afterStart(places.get(id), List.copyOf(shape.ids()));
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

    /** Waits until {@code tell()} answers for a node; else a {@link DriverCheck.Wrong} says what to look at. */
    void awaitAnswer(int id, Duration limit) {
        Node process = process(id);
        try {
            Wait.until("tell() answers for node " + id, limit, process::requireAlive, () -> Seen.done(tell(id)));
        } catch (SetupError e) {
            if (!process.isAlive()) throw e;
            String why = e.getMessage() + notFormed;
            if (process instanceof HostedNode) why = "node " + id + " at " + address(id) + ": " + why;
            else
                why += process.listensElsewhere()
                        .map(port -> "; it listens on port " + port + ", and not where"
                                + " command() has to send it: node.at(\"" + clientPort() + "\") is " + address(id))
                        .orElse("");
            throw new DriverCheck.Wrong(why + "; the node's last log lines:\n" + process.logTail());
        }
    }

    /** Why the nodes are no cluster, as the end of a sentence; empty where nothing hinders them. */
    String notFormed() {
        return notFormed;
    }

    /**
     * A server may open its port a moment after others dial it. A link has taken the connection by then and would end
     * it, where without a link it is refused and dialled again: some servers need ten seconds to elect after that.
     */
    private List<Link> patient(List<Link> links) {
        Map<String, String> doors = new TreeMap<>();
        return links.stream()
                .map(link -> link.leadingTo(doors.computeIfAbsent(link.upstream(), at -> {
                    Wire.Dial dial = Wire.toLate(
                            at, () -> process(Integer.parseInt(link.to())).isAlive());
                    return c.closeAtEnd(new Wire("relay-" + at, "127.0.0.1:0", dial))
                            .address();
                })))
                .toList();
    }

    Place place(int id) {
        return places.get(id);
    }

    /** Where the driver asks for more than the contract allows, that. */
    @Override
    public Duration longestStop(Duration usual) {
        Duration own = Duration.ofNanos(
                (long) (server.longestStop().toNanos() * c.options().timeScale()));
        return own.compareTo(usual) > 0 ? own : usual;
    }

    public String target() {
        return own.name();
    }

    @Override
    public String address(int id) {
        return places.get(id).at(clientPort());
    }

    String clientPort() {
        return server.ports().getFirst();
    }

    /** @throws Exception that the driver threw, when the node does not serve */
    Told tell(int id) throws Exception {
        Told told = look(() -> server.tell(places.get(id)));
        if (told.term().isPresent()) terms = true;
        if (told.applied().isPresent()) applied = true;
        return told;
    }

    /** What the driver learns of a node in a moment. */
    <T> T look(Callable<T> question) throws Exception {
        long limitNanos = (long) (LOOK * Processors.stretched(own.request(c)).toNanos());
        try {
            return Clients.within(looks, System.nanoTime() + limitNanos, question);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    public boolean tellsTerms() {
        return terms;
    }

    public boolean tellsApplied() {
        return applied;
    }

    public NodeView view(int id) {
        return status(id).view();
    }

    public Status status(int id) {
        try {
            Told told = tell(id);
            var view = new NodeView(id, true, told.leader(), told.term(), Instant.now());
            var none = OptionalLong.empty();
            return new Status(view, "", new TreeSet<>(shape.ids()), Set.of(), false, none, told.applied(), none);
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
