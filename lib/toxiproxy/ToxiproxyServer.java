package toxiproxy;

import cluster.Node;
import cluster.Port;
import cluster.Program;
import cluster.Wait;
import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import http.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Case;
import kit.NoWitness;
import kit.SetupError;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.verdict.KitComponent;
import kit.verdict.KitFailure;

/**
 * The Toxiproxy of a case: the one of {@code --toxiproxy-bin} or TOXIPROXY_BIN, else the {@code toxiproxy-server} on the PATH, else
 * one that answers on 127.0.0.1:8474, else the proxies of this JVM. A note of the case says which.
 *
 * @param port of its HTTP API; for the embedded one, the number by which {@link ProxyApi} finds it
 * @param shared others may use it, too: only what the case made on it may be touched
 * @param embedded with live counters, when it runs in this process
 */
public record ToxiproxyServer(int port, String origin, boolean shared, Optional<EmbeddedToxiproxy> embedded) {
    /** In place of a file, for the embedded one whatever is installed. */
    public static final String EMBEDDED = "embedded";
    private static final String HOST = "127.0.0.1";
    private static final int USUAL_PORT = 8474;
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(2);
    private static final Duration START_LIMIT = Duration.ofSeconds(20);

    /** One that answers; what the case starts ends with it. {@link SetupError} when the given file is none that can be started. */
    public static ToxiproxyServer of(Case c) {
        ToxiproxyServer server = c.settingUp(() -> found(c, USUAL_PORT));
        c.note("toxiproxy: " + server);
        if (server.embedded.isEmpty()) c.<KitComponent>closeAtEnd(server::requireListening);
        return server;
    }

    /** The kernel accepts a connection however busy the process is. */
    private void requireListening() {
        if (!Port.answers(HOST + ":" + port, START_LIMIT) && !Thread.currentThread().isInterrupted())
            throw new KitFailure("Toxiproxy", "it no longer listens on " + this);
    }

    static ToxiproxyServer found(Case c, int usualPort) {
        Optional<String> given = c.options().toxiproxyBin();
        if (given.isPresent()) return given.get().equals(EMBEDDED) ? embedded(c) : started(c,
            Program.executable("--toxiproxy-bin takes a program or 'embedded';", Path.of(given.get())), "as given");
        Optional<Path> onPath = OperatingSystem.onPath("toxiproxy-server");
        if (onPath.isPresent()) return started(c, onPath.get(), "on the PATH");
        return answers(usualPort) && reaches(usualPort) ? running(usualPort) : embedded(c);
    }

    /** Whether its proxies listen where clients of a case find them, and find servers of a case: those of one in a container are shut in with it. */
    static boolean reaches(int port) {
        String name = "casebook-" + ProcessHandle.current().pid() + "-reaches";
        try (var server = new ServerSocket(0, 1, InetAddress.getByName(HOST)); var door = Port.free(); var api = new ProxyApi(HOST, port)) {
            door.release();
            api.populate(List.of(ProxySpec.of(name, door.address(), HOST + ":" + server.getLocalPort())));
            server.setSoTimeout((int) REQUEST_LIMIT.toMillis());
            try (var client = new Socket(HOST, door.number()); var arrived = server.accept()) {
                return client.isConnected() && arrived.isConnected();
            } finally {
                api.delete(name);
            }
        } catch (IOException | NoWitness e) {
            return false;
        }
    }

    /** One that others started and may use, too. */
    public static ToxiproxyServer running(int port) { return new ToxiproxyServer(port, "found running", true, Optional.empty()); }

    private static ToxiproxyServer embedded(Case c) {
        var server = c.closeAtEnd(new EmbeddedToxiproxy());
        return new ToxiproxyServer(server.port(), "embedded", false, Optional.of(server));
    }

    private static ToxiproxyServer started(Case c, Path binary, String how) {
        Port port = Port.free();
        var line = List.of(binary.toString(), "-host", HOST, "-port", String.valueOf(port.number()), "-proxy-metrics");
        var node = c.closeAtEnd(new Node(c, "toxiproxy", List.of(port), line, Map.of()));
        node.start();
        Wait.until("toxiproxy answers /version", START_LIMIT, node::requireAlive, () -> answers(port.number()) ? Wait.Seen.done(true) : Wait.Seen.notYet("no answer"));
        return new ToxiproxyServer(port.number(), binary.getFileName() + " " + how, false, Optional.empty());
    }

    /** Some releases answer by JSON, others by plain text. */
    private static boolean answers(int port) {
        return Http.probe(HOST + ":" + port, "/version", REQUEST_LIMIT).isPresent();
    }

    /** The client of toxiproxy-java. Proxies that it creates end with the case, also on a shared server. */
    public ToxiproxyClient client(Case c) {
        int apiPort = embedded.map(proxies -> c.closeAtEnd(new ProxyEndpoint(proxies)).port()).orElse(port);
        return new ToxiproxyClient(HOST, apiPort) {
            @Override public Proxy createProxy(String name, String listen, String upstream) throws IOException {
                Proxy proxy = super.createProxy(name, listen, upstream);
                c.<AutoCloseable>closeAtEnd(() -> Unchecked.quietly(proxy::delete)); // the case may have deleted it
                return proxy;
            }
        };
    }

    public String host() { return HOST; }

    @Override public String toString() { return embedded.isPresent() ? origin : HOST + ":" + port + " (" + origin + ")"; }
}
