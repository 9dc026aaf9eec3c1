package toxiproxy;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.Node;
import cluster.Port;
import cluster.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.Leftovers;
import kit.Options;
import kit.TestTrail;

/** A process of the real Toxiproxy for tests, where there is one. */
public final class RealToxiproxy implements AutoCloseable {
    private final Port port;
    private final Node node;
    private final Path folder;

    private RealToxiproxy(Port port, Node node, Path folder) {
        this.port = port;
        this.node = node;
        this.folder = folder;
    }

    /** The program that TOXIPROXY_BIN names. The calling test is skipped if that variable names none. */
    public static String binary() {
        String named = new Options().toxiproxyBin().orElse(ToxiproxyServer.EMBEDDED);
        assumeTrue(!named.equals(ToxiproxyServer.EMBEDDED), "no Toxiproxy: TOXIPROXY_BIN names none");
        return named;
    }

    static RealToxiproxy start() {
        String binary = binary(); // may skip the test, so it comes before anything that needs cleaning up
        Port port = Port.free();
        try {
            Path folder = Files.createTempDirectory("toxiproxy-test");
            var command = List.of(binary, "-host", "127.0.0.1", "-port", "" + port.number(), "-proxy-metrics");
            var node = new Node(
                "toxiproxy", List.of(port), command, Map.of(), folder.resolve("log"), TestTrail.in(folder));
            node.start();
            Wait.until("it listens", Duration.ofSeconds(20), node::requireAlive, () -> {
                try (var socket = new Socket("127.0.0.1", port.number())) { return Wait.Seen.done(socket.isConnected()); }
            });
            return new RealToxiproxy(port, node, folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int port() { return port.number(); }

    @Override public void close() {
        node.close();
        Leftovers.deleteTree(folder);
    }
}
