package links.wire;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kit.SetupError;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.os.Sockets;
import kit.simulated.Simulator;

/**
 * Listens in the place of a server and carries the bytes of each connection there and back: as they are, or with
 * {@link Effects}. It can also refuse connections, choose a server for each, count the bytes and write them down. When
 * one side ends a connection, so does the other.
 */
public final class Wire implements AutoCloseable {
    private static final int BACKLOG = 1024;
    private static final int MOST_HEAD_BYTES = 64 << 10;
    private final String name;
    private final Dial dial;
    private final Supplier<OutputStream> tapes;
    private final Relay relay;
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
    private final Set<Socket> servers = ConcurrentHashMap.newKeySet();
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong bytesOfClients = new AtomicLong();
    private final AtomicLong bytesOfServers = new AtomicLong();
    private volatile Effects up = Effects.NONE;
    private volatile Effects down = Effects.NONE;
    private InetSocketAddress listen;
    private ServerSocket door;
    private Thread acceptor;

    /** Connects to the server of one connection. */
    @FunctionalInterface
    public interface Dial {
        /** @param client may be asked what it says, and told something; @throws IOException to hang up on it */
        Socket serverOf(Socket client) throws IOException;
    }

    /** Carries both directions of one connection, and returns at its end. */
    @FunctionalInterface
    public interface Relay {
        void carry(Socket client, Socket server) throws IOException;
    }

    /** @param listen {@code host:port}, 0 for a free port; @param dial such as {@link #to} */
    public Wire(String name, String listen, Dial dial) {
        this(name, listen, dial, OutputStream::nullOutputStream);
    }

    /** @param tapes gives one for each direction of a connection; bytes are written there before they are passed on */
    public Wire(String name, String listen, Dial dial, Supplier<OutputStream> tapes) {
        this(name, listen, dial, tapes, Optional.empty());
    }

    /** A wire whose bytes a relay carries. Effects and byte counts do not apply to it. */
    public static Wire relayedBy(String name, String listen, Dial dial, Relay relay) {
        return new Wire(name, listen, dial, OutputStream::nullOutputStream, Optional.of(relay));
    }

    private Wire(String name, String listen, Dial dial, Supplier<OutputStream> tapes, Optional<Relay> relay) {
        this.relay = relay.orElse(this::carryWithEffects);
        this.name = name;
        this.listen = address(listen);
        this.dial = dial;
        this.tapes = tapes;
        listen();
    }

    /** Leads every connection to {@code host:port}, where no server need run yet. */
    public static Dial to(String server) {
        InetSocketAddress address = address(server);
        return client -> new Socket(address.getHostString(), address.getPort());
    }

    /** As {@link #to}; tries again for a second while the server's process runs. */
    public static Dial toLate(String server, BooleanSupplier runs) {
        return client -> {
            for (long end = System.nanoTime() + 1_000_000_000; ; LockSupport.parkNanos(5_000_000)) {
                try {
                    return to(server).serverOf(client);
                } catch (IOException e) {
                    if (!runs.getAsBoolean() || System.nanoTime() > end) throw e;
                }
            }
        };
    }

    private static InetSocketAddress address(String text) {
        return Unchecked.reword(
                RuntimeException.class,
                () -> Sockets.address(text),
                e -> new SetupError("\"" + text + "\" is no host:port", e));
    }

    /** All that a client says to the end of its first headers, and perhaps more; a {@link Dial} can choose by it. */
    public static String head(Socket client) throws IOException {
        InputStream in = client.getInputStream();
        var head = new StringBuilder();
        var piece = new byte[MOST_HEAD_BYTES];
        while (head.indexOf("\r\n\r\n") < 0 && head.length() < MOST_HEAD_BYTES) {
            int length = in.read(piece);
            if (length < 0) throw new IOException("no request");
            head.append(new String(piece, 0, length, StandardCharsets.ISO_8859_1));
        }
        return head.toString();
    }

    /** Where clients find it, {@code host:port}. */
    public synchronized String address() {
        return listen.getAddress().getHostAddress() + ":" + listen.getPort();
    }

    public synchronized boolean listens() {
        return door != null;
    }

    /** Takes connections, where it did before. {@link SetupError} when another program has the port. */
    public synchronized void listen() {
        if (door != null) return;
        InetAddress host = listen.getAddress();
        if (host == null || !(host.isLoopbackAddress() || Namespaces.isInside() || Simulator.isInside()))
            throw new SetupError(listen + " is not a loopback address");
        door = Unchecked.get(
                name + " cannot listen on " + address(), () -> new ServerSocket(listen.getPort(), BACKLOG, host));
        listen = new InetSocketAddress(host, door.getLocalPort());
        ServerSocket mine = door;
        acceptor = Thread.ofPlatform().daemon().name(name).start(() -> accept(mine));
    }

    /** Ends all connections; new ones are refused until it is told to listen. */
    public synchronized void refuse() {
        if (door == null) return;
        close(door);
        door = null;
        Unchecked.await(() ->
                acceptor.join()); // the system keeps a closed port for as long as a thread is about to accept on it
        hangUp();
    }

    /** Ends the connections that are open. */
    public void hangUp() {
        List.of(clients, servers).forEach(side -> side.forEach(Wire::close));
        forgetEnded();
    }

    private void forgetEnded() {
        List.of(clients, servers).forEach(side -> side.removeIf(Socket::isClosed));
    }

    /** Changes how it carries what clients and what servers send, on open connections, too. */
    public synchronized void carry(Effects ofClients, Effects ofServers) {
        boolean speaksAgain = up.silent() && !ofClients.silent() || down.silent() && !ofServers.silent();
        up = ofClients;
        down = ofServers;
        if (speaksAgain) hangUp();
        int idleMs = Math.min(up.idleMs(), down.idleMs());
        if (idleMs == Effects.NEVER) return;
        List<Socket> open = List.copyOf(clients); // their flows wait for a byte already, and for as long as it takes
        CompletableFuture.delayedExecutor(idleMs, TimeUnit.MILLISECONDS).execute(() -> {
            if (up == ofClients && down == ofServers) open.forEach(Wire::close);
        });
    }

    /** How many connections to a server are open. */
    public int connections() {
        return servers.size();
    }

    /** How many connections clients have opened so far. */
    public long accepted() {
        return accepted.get();
    }

    /** How many bytes have come from clients so far. */
    public long bytesOfClients() {
        return bytesOfClients.get();
    }

    /** How many bytes have come from servers so far, counted before clients have them. */
    public long bytesOfServers() {
        return bytesOfServers.get();
    }

    private void accept(ServerSocket mine) {
        while (!mine.isClosed())
            ProxyErrors.guard(() -> {
                Socket client = mine.accept(); // it fails once closed, or if the client has gone already
                accepted.incrementAndGet();
                clients.add(client);
                Thread.ofPlatform().daemon().name(name).start(() -> serve(client));
            });
    }

    /** If no server is there, the client learns it by the end of its connection. */
    private void serve(Socket client) {
        try {
            ProxyErrors.guard(() -> connect(client));
        } finally {
            close(client);
            forgetEnded();
        }
    }

    private void connect(Socket client) throws IOException {
        try (Socket server = dial.serverOf(client)) {
            servers.add(server);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            ProxyErrors.guard(() -> relay.carry(client, server));
        }
    }

    private void carryWithEffects(Socket client, Socket server) {
        var answers = new Flow(server, client, () -> down, bytesOfServers, tapes.get());
        Thread back = Thread.ofPlatform().daemon().name(name).start(answers);
        new Flow(client, server, () -> up, bytesOfClients, tapes.get()).run();
        Unchecked.await(back::join);
    }

    private static void close(AutoCloseable socket) {
        Unchecked.quietly(socket::close);
    }

    @Override
    public void close() {
        refuse();
    }

    @Override
    public String toString() {
        return name;
    }
}
