package systems.service;

import cluster.Node;
import cluster.NodeStart;
import cluster.Port;
import cluster.Wait;
import cluster.Wait.Seen;
import http.ConnectionReuse;
import http.Http;
import http.Reply;
import hunt.Round;
import hunt.RoundListener;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kit.Case;
import kit.Inconclusive;
import kit.Patience;
import kit.SetupError;
import kit.Unchecked;
import systems.quorum.Machine;

/** One process of a service: it answers requests, and can be killed, stopped, paused, cut off and started again. */
public class ServiceNode extends Machine implements RoundListener {
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(5);
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(1);
    private static final Duration HINT_AFTER = Duration.ofSeconds(5);
    private static final int KILLED = 137;
    private final UnaryOperator<String> ports;
    private final Service.Ready ready;
    private final Duration startLimit;
    final ServiceTraffic traffic;
    private Http http;
    private Supplier<Optional<String>> unreachable = Optional::empty;

    /** A server that is described elsewhere. @param ready whether it serves now */
    protected ServiceNode(Case c, Node server, Callable<Boolean> ready, Duration startLimit, Duration stopLimit) {
        this(c, 1, server, port -> server.address(), n -> ready.call(), startLimit, stopLimit, new ServiceTraffic(c));
    }

    /** @param ports their addresses by their names; @param ready an exception tells why it does not serve yet */
    ServiceNode(
            Case c,
            int id,
            Node server,
            UnaryOperator<String> ports,
            Service.Ready ready,
            Duration startLimit,
            Duration stopLimit,
            ServiceTraffic traffic) {
        super(c, n -> server, id, stopLimit);
        this.traffic = traffic;
        this.ports = ports;
        this.ready = ready;
        this.startLimit = startLimit;
        c.closeAtEnd(this::closeClient); // with the node, since its first request may come from a shorter scope
    }

    /** The same process by another name of its type. */
    protected ServiceNode(ServiceNode it) {
        this(it.c, it.id(), it.process, it.ports, it.ready, it.startLimit, it.stopLimit(), it.traffic);
        takeReleasesOf(it);
    }

    @Override
    protected boolean answers() {
        return Unchecked.orElse(false, RuntimeException.class, () -> ready.is(this));
    }

    @Override
    public void roundBegins(Round round) {
        traffic.control.follow(round);
    }

    /** As logs and reports call it, such as {@code node1}. */
    public String name() {
        return process.id();
    }

    /** {@code host:port} where it serves. */
    public String address() {
        return process.address();
    }

    /** {@code host:port} of a further port, as {@link ServicePlace#at}. */
    public String at(String port) {
        return ports.apply(port);
    }

    /** Any request by HTTP. Each exchange stands in the log of the case, and under the next check that fails. */
    public synchronized Http http() {
        if (http == null)
            http = new Http(name(), "http://" + address(), REQUEST_LIMIT, traffic.listener(id()))
                    .reusing(ConnectionReuse.NEVER);
        return http;
    }

    private synchronized void closeClient() {
        if (http != null) http.close();
    }

    public Reply get(String path) {
        return http().get(path).send();
    }

    public Reply put(String path, String body) {
        return sent("PUT", path, body);
    }

    public Reply post(String path, String body) {
        return sent("POST", path, body);
    }

    private Reply sent(String method, String path, String body) {
        return http().request(method, path)
                .body(body.getBytes(StandardCharsets.UTF_8))
                .send();
    }

    public Reply delete(String path) {
        return http().delete(path).send();
    }

    /** Whether its first port takes a connection now. */
    public boolean accepts() {
        return Port.answers(address(), CONNECT_LIMIT);
    }

    public boolean isAlive() {
        return runs();
    }

    /** Runs another program beside it to its end, such as the one that administers it: "exit 0", and what it said. */
    public Node.Ended run(String... line) {
        return process.hear(List.of(line), null, startLimit, () -> false);
    }

    /** SIGTERM, and time to end in good order. */
    public void stop() {
        stopWithin(stopLimit());
    }

    /** SIGINT, as Ctrl-C gives it, and time to end in good order. */
    public void interrupt() {
        interruptWithin(stopLimit());
    }

    /** Whether the process that was stopped or interrupted ended in its time, without a SIGKILL. */
    public boolean endedInTime() {
        return process.exitCode() != KILLED;
    }

    /** Starts the process again, with the same addresses, data and command line, and waits until it serves. */
    public void start() {
        c.setUp(process::start);
        c.setUp(this::awaitReady);
    }

    @Override
    public void awaitReady() {
        var hinted = new AtomicBoolean();
        long start = System.nanoTime();
        c.settingUp(() -> Wait.until(name() + " serves", startLimit, new Waited(), () -> {
            if (ready.is(this)) return Seen.done(true);
            if (System.nanoTime() - start > HINT_AFTER.toNanos() && !hinted.getAndSet(true))
                elsewhere().ifPresent(hint -> c.note("still waiting: " + hint));
            return Seen.notYet("it is not ready");
        }));
        isBack();
    }

    /** Sets how a start finds out that waiting for the node is pointless. */
    void explainSilenceBy(Supplier<Optional<String>> reason) {
        unreachable = reason;
    }

    private Optional<String> elsewhere() {
        return process.listensOnIpv6Only().or(this::onOtherPort);
    }

    private Optional<String> onOtherPort() {
        return process.listensElsewhere()
                .map(port -> name() + " listens on port " + port
                        + ", and not where its command line has to send it: address() is " + address());
    }

    /** The process that is waited for, with the remedy when it is late. */
    private final class Waited implements Wait.Server {
        @Override
        public void requireAlive() {
            process.requireAlive();
            // asked twice: a server may bind loopback first, and its own address a moment later
            if (unreachable.get().isEmpty()) return;
            Patience.lastWhile(Optional::isPresent, CONNECT_LIMIT, unreachable).ifPresent(why -> {
                throw new Inconclusive(why + "; or keep the service off that network by onLoopback()");
            });
        }

        @Override
        public List<NodeStart> pendingStarts() {
            return process.pendingStarts();
        }

        @Override
        public SetupError late(String message) {
            return process.late(message + "; " + elsewhere().orElse("one that needs longer gets it by startsWithin()"));
        }
    }

    @Override
    public String toString() {
        return name();
    }
}
