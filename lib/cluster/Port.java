package cluster;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import kit.SetupError;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.os.Sockets;

/**
 * A port of a loopback address that belongs to one node for the whole case. While its node is down the port is held by a
 * bound socket that does not listen: connections are refused, and nobody else can take it. A server that starts gets seconds to bind it; until then
 * its number belongs to the node by a claim that every other case heeds: a port of UDP. That has another number, since servers may want the same one for both protocols.
 */
public final class Port implements AutoCloseable {
    private static final int LOWEST = 15_000; // below are those that servers choose by themselves
    private static final int USUAL_FIRST = 32_768;
    private static final int FIRST_OF_CONNECTIONS = firstOfConnections();
    private static final int CLAIMS = USUAL_FIRST - LOWEST;
    private static final int FIRST_CLAIM = 65_536 - CLAIMS;
    /** Elsewhere the calls to a node that is down would hang, so only the claim keeps its port. */
    private static final boolean CAN_HOLD = OperatingSystem.here().refusesAtBoundPorts();
    private static final int ATTEMPTS = 1000;
    private static final Duration LOOK_LIMIT = Duration.ofSeconds(1);
    private final InetAddress host;
    private final int number;
    private final DatagramSocket claim;
    private Socket holder;

    /** @param claim null for a port that somebody chose */
    private Port(InetAddress host, int number, DatagramSocket claim, Socket holder) {
        this.host = host;
        this.number = number;
        this.claim = claim;
        this.holder = holder;
    }

    /** A free port of 127.0.0.1. */
    public static Port free() { return freeOn("127.0.0.1"); }

    /**
     * A free port of another loopback address, such as 127.1.2.2: none of those that the system gives to connections, one of which
     * might take it while its node starts.
     */
    public static Port freeOn(String loopback) {
        InetAddress host = loopback(loopback);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            int number = ThreadLocalRandom.current().nextInt(LOWEST, FIRST_OF_CONNECTIONS);
            Port port = Unchecked.orElse(null, () -> claimed(host, number));
            if (port != null) return port;
        }
        throw new SetupError("no free port on " + loopback + ": " + ATTEMPTS + " of " + LOWEST + " to " + (FIRST_OF_CONNECTIONS - 1) + " are taken");
    }

    /** @throws IOException when somebody has it, or another case is about to */
    private static Port claimed(InetAddress host, int number) throws IOException {
        var claim = new DatagramSocket(FIRST_CLAIM + number % CLAIMS, host);
        try {
            new DatagramSocket(number, host).close();
            var port = new Port(host, number, claim, bound(host, number, false));
            if (!CAN_HOLD) port.release();
            return port;
        } catch (IOException e) {
            claim.close();
            throw e;
        }
    }

    private static InetAddress loopback(String address) {
        InetAddress host = Unchecked.get(address + " is no address", () -> InetAddress.getByName(address));
        if (host.isLoopbackAddress()) return OperatingSystem.here().having(host);
        throw new SetupError(address + " is not a loopback address; servers may only listen on loopback");
    }

    /** Below it are those that servers may have: 32768 on most machines, also where a system does not tell, or leaves connections nearly all. */
    private static int firstOfConnections() {
        int first = Unchecked.orElse(USUAL_FIRST, OperatingSystem.here()::firstPortOfConnections);
        return first > 2 * LOWEST ? first : USUAL_FIRST;
    }

    /** This very port of another loopback address; {@link SetupError} when somebody has it. */
    public static Port fixedOn(String loopback, int number) {
        InetAddress host = loopback(loopback);
        return Unchecked.get("port " + number + " of " + loopback + " is taken", () -> claimed(host, number));
    }

    /** A port of a host that one node has for itself, so that nobody else can take it. */
    public static Port onOwnHost(String address, int number) {
        return new Port(InetAddress.ofLiteral(address), number, null, null);
    }

    /** This very port; {@link SetupError} at once when somebody has it. */
    public static Port fixed(int number) {
        try (var probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), number));
        } catch (IOException | IllegalArgumentException e) {
            throw new SetupError("port " + number + " of 127.0.0.1 is taken (" + e.getMessage() + "); give another --base-port, or none for free ports", e);
        }
        Port port = new Port(InetAddress.getLoopbackAddress(), number, null, null);
        port.hold();
        return port;
    }

    /** Whether somebody takes connections at {@code host:port}. */
    public static boolean answers(String address, Duration limit) {
        try (var _ = Sockets.connect(address, (int) limit.toMillis())) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether somebody else listens on it, though it is to be held. */
    synchronized boolean isTaken() { return host.isLoopbackAddress() && holder == null && answers(address(), LOOK_LIMIT); }

    boolean isOnOwnHost() { return !host.isLoopbackAddress(); }

    public int number() { return number; }

    public String address() { return host.getHostAddress() + ":" + number; }

    /** Keeps the port from others while no server listens on it. The next start reports a port that was lost. */
    public synchronized void hold() {
        if (!host.isLoopbackAddress() || !CAN_HOLD) return;
        // where connections of a dead server linger, it is held only as far as the system allows
        for (boolean reuse : List.of(false, true))
            if (holder == null) holder = Unchecked.orElse(null, () -> bound(host, number, reuse));
    }

    /** Lets the server bind it. */
    public synchronized void release() {
        if (holder == null) return;
        Unchecked.run("cannot release port " + number, holder::close);
        holder = null;
    }

    @Override public synchronized void close() {
        release();
        if (claim != null) claim.close();
    }

    private static Socket bound(InetAddress host, int number, boolean reuse) throws IOException {
        Socket s = new Socket();
        try {
            s.setReuseAddress(reuse);
            s.bind(new InetSocketAddress(host, number));
            return s;
        } catch (IOException e) {
            s.close();
            throw e;
        }
    }

    /** A server that no signal reaches, such as one in a container, would be judged as one that is gone. */
    static void requireSilence(List<Port> ports, String ended, String program) {
        if (ports.stream().noneMatch(Port::isTaken)) return;
        Unchecked.run(() -> Thread.sleep(2000)); // io_uring closes sockets late, and polls would fill a backlog
        for (Port port : ports) if (port.isTaken())
            throw new SetupError(ended + " was ended, yet a process still listens on " + port.address() + ": "
                + program + " seems to start the server where no signal reaches it");
    }
}
