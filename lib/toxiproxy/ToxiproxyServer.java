package toxiproxy;

import cluster.Node;
import cluster.Port;
import cluster.Program;
import cluster.Wait;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import http.Http;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Case;
import kit.SetupError;
import kit.verdict.KitComponent;
import kit.verdict.KitFailure;

/**
 * The proxies of a case: those of this JVM, unless {@code --toxiproxy-bin} or TOXIPROXY_BIN names a Toxiproxy to start.
 * A note of the case says which.
 *
 * @param port of its HTTP API; for the embedded one, the number by which {@link ProxyApi} finds it
 * @param embedded with live counters, when it runs in this process
 */
public record ToxiproxyServer(int port, String origin, Optional<EmbeddedToxiproxy> embedded) {
    /** In place of a file: the default, also if TOXIPROXY_BIN names another. */
    public static final String EMBEDDED = "embedded";
    private static final String HOST = "127.0.0.1";
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(2);
    private static final Duration START_LIMIT = Duration.ofSeconds(20);

    /** One that answers; what the case starts ends with it. {@link SetupError} when the given file is none that can be started. */
    public static ToxiproxyServer of(Case c) {
        ToxiproxyServer server = c.settingUp(() -> chosen(c));
        c.note("toxiproxy: " + server);
        if (server.embedded.isEmpty()) c.<KitComponent>closeAtEnd(server::requireListening);
        return server;
    }

    /** The kernel accepts a connection however busy the process is. */
    private void requireListening() {
        if (!Port.answers(HOST + ":" + port, START_LIMIT) && !Thread.currentThread().isInterrupted())
            throw new KitFailure("Toxiproxy", "it no longer listens on " + this);
    }

    private static ToxiproxyServer chosen(Case c) {
        String given = c.options().toxiproxyBin().orElse(EMBEDDED);
        if (given.equals(EMBEDDED)) return embedded(c);
        return started(c, Program.executable("--toxiproxy-bin takes a program or 'embedded';", Path.of(given)));
    }

    private static ToxiproxyServer embedded(Case c) {
        var server = c.closeAtEnd(new EmbeddedToxiproxy());
        return new ToxiproxyServer(server.port(), "embedded", Optional.of(server));
    }

    private static ToxiproxyServer started(Case c, Path binary) {
        Port port = Port.free();
        var line = List.of(binary.toString(), "-host", HOST, "-port", String.valueOf(port.number()), "-proxy-metrics");
        var node = c.closeAtEnd(new Node(c, "toxiproxy", List.of(port), line, Map.of()));
        node.start();
        Wait.until("toxiproxy answers /version", START_LIMIT, node::requireAlive, () -> answers(port.number()) ? Wait.Seen.done(true) : Wait.Seen.notYet("no answer"));
        return new ToxiproxyServer(port.number(), binary.getFileName() + " as given", Optional.empty());
    }

    /** Some releases answer by JSON, others by plain text. */
    private static boolean answers(int port) {
        return Http.probe(HOST + ":" + port, "/version", REQUEST_LIMIT).isPresent();
    }

    /** The client of toxiproxy-java. */
    public ToxiproxyClient client(Case c) {
        int apiPort = embedded.map(proxies -> c.closeAtEnd(new ProxyEndpoint(proxies)).port()).orElse(port);
        return new ToxiproxyClient(HOST, apiPort);
    }

    public String host() { return HOST; }

    @Override public String toString() { return embedded.isPresent() ? origin : HOST + ":" + port + " (" + origin + ")"; }
}
