package exchange;

import exchange.protocol.Dependency;
import fault.BreakableNode;
import fault.Fault;
import fault.Injected;
import fault.InlineFault;
import fault.Witness;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kit.Case;
import links.wire.Wire;
import search.Choices;

/**
 * Records and breaks the exchanges of the services that a case starts from now on, wherever they use {@code n.to(…)}.
 *
 * <pre>
 * var exchanges = Exchanges.of(c);
 * var shop = Service.of(c).command(n -> List.of("./shop", n.address(), n.to(postgres))).start();
 * try (var _ = exchanges.inject(ExchangeFault.ANSWER_LOST, "COMMIT", 1)) { shop.node(1).post("/orders", "1"); }
 * </pre>
 */
public final class Exchanges {
    private static final int MAX_RECORDED = 100_000;

    private final Case c;
    private final List<Exchange> recorded = new ArrayList<>();
    private final List<Trap> traps = new CopyOnWriteArrayList<>();
    private final List<Supplier<BreakableNode>> callers = new CopyOnWriteArrayList<>();
    private final Map<String, Dependency> dependencies = new ConcurrentHashMap<>();
    private final Set<TappedConnection> connections = ConcurrentHashMap.newKeySet();
    private final AtomicInteger recordings = new AtomicInteger();
    private Duration longestDelay = Duration.ofSeconds(2);
    private int count;
    private volatile long lastNanos = System.nanoTime();

    private Exchanges(Case c) {
        this.c = c;
    }

    public static Exchanges of(Case c) {
        if (find(c).isEmpty()) c.context().bind(Exchanges.class, new Exchanges(c));
        return find(c).orElseThrow();
    }

    /** Present if the case has asked for them. */
    public static Optional<Exchanges> find(Case c) {
        return c.context().find(Exchanges.class);
    }

    /** Sets the longest time for which an answer is held back, 2 s by default. It should exceed the callers' time-outs. */
    public Exchanges lateBy(Duration limit) {
        longestDelay = limit;
        return this;
    }

    Duration longestDelay() {
        return longestDelay;
    }

    /** Opens a proxy for one caller, and returns its address. */
    public String between(String caller, Supplier<BreakableNode> node, String dependency, String upstream) {
        callers.add(node);
        c.closeAtEnd(() -> callers.remove(node));
        Dependency known = dependencies.computeIfAbsent(dependency + " at " + upstream, _ -> new Dependency());
        Wire.Relay relay = (client, server) -> carry(new TappedConnection(
                client, server, known, recordings::get, label -> begin(caller, dependency, label, node)));
        return c.closeAtEnd(Wire.relayedBy(caller + "-to-" + dependency, "127.0.0.1:0", Wire.to(upstream), relay))
                .address();
    }

    private void carry(TappedConnection connection) throws IOException {
        connections.add(connection);
        try {
            connection.carry();
        } finally {
            connections.remove(connection);
        }
    }

    private synchronized Optional<Trap> begin(
            String caller, String dependency, String label, Supplier<BreakableNode> node) {
        var exchange = new Exchange(caller, dependency, label, ++count);
        lastNanos = System.nanoTime();
        if (count <= MAX_RECORDED) {
            recorded.add(exchange);
            c.trail().note(exchange.toString());
        }
        Optional<Trap> caught = Optional.empty();
        for (Trap trap : traps) if (trap.catches(exchange, () -> node.get().kill())) caught = Optional.of(trap);
        return caught;
    }

    /** The exchanges so far, in the order of their requests. */
    public synchronized List<Exchange> recorded() {
        return List.copyOf(recorded);
    }

    /**
     * Applies a fault to one coming exchange. The case is INCONCLUSIVE if that has not come when the fault is undone.
     *
     * @param label a part of its label
     * @param occurrence 1 for the next such exchange
     */
    public Injected inject(ExchangeFault fault, String label, int occurrence) {
        return inject(fault, label, exchange -> exchange.label().contains(label), occurrence);
    }

    /** As above, for exchanges that a predicate selects. Reports call them by the name. */
    public Injected inject(ExchangeFault fault, String name, Predicate<Exchange> selected, int occurrence) {
        return arm(new Trap(fault, selected, occurrence, longestDelay), name);
    }

    Injected arm(Trap trap, String target) {
        String name = Choices.word(trap.fault).replace('-', ' ');
        Fault fault = new InlineFault(name, target, () -> disarm(trap), () -> {
            traps.add(trap);
            return new Witness("the proxy waits for that exchange", () -> {
                traps.remove(trap);
                return trap.effect().orElse("it did not come");
            });
        });
        return fault.in(c);
    }

    /** Returns the reason if the trap has not fired. */
    private Optional<String> disarm(Trap trap) {
        trap.disarm();
        if (trap.effect().isPresent()) return Optional.empty();
        List<String> labels =
                recorded().stream().map(Exchange::label).distinct().toList();
        return Optional.of("no such exchange came; there were " + labels);
    }

    void startRun() {
        connections.forEach(TappedConnection::runBegins);
    }

    /** Between runs: whether a shared service keeps a connection whose labels differ from those of a new one. */
    boolean hasKeptConnection() {
        return connections.stream().anyMatch(TappedConnection::isOpenAndOpaque);
    }

    synchronized void startRecording() {
        connections.forEach(TappedConnection::recordingBegins);
        recorded.clear();
        count = 0;
        recordings.incrementAndGet();
    }

    long lastNanos() {
        return lastNanos;
    }

    List<BreakableNode> runningCallers() {
        return callers.stream()
                .map(Supplier::get)
                .distinct()
                .filter(BreakableNode::runs)
                .toList();
    }
}
