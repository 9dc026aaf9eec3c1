//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/**
 * Some starts of a Chronik follower hang at their first write. The variable CHRONIK names the server's binary.
 *
 * <p>The server has fixed ports on all interfaces, so this program needs a network namespace of its own.
 */
public class ChronikLosesCommitter {
    private static final String CHRONIK = System.getenv().getOrDefault("CHRONIK", "chronik-server");
    private static final int RESTARTS = 200;
    private static final int NODES = 3;
    private static final int ADMIN_PORT_BASE = 10_000;
    private static final int WAIT_MS = 20_000;
    private static final int POLL_MS = 10;

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("chronik-lost-committer");
        int exitCode;
        try {
            exitCode = showsBug(folder) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder) throws Exception {
        if (NetworkInterface.networkInterfaces().count() > 1) throw new IOException("run this under unshare -Urn");
        Process[] nodes = new Process[NODES + 1];
        try {
            for (int id = 1; id <= NODES; id++) nodes[id] = start(folder, id);
            for (int restarts = 0; restarts < RESTARTS; restarts++) {
                for (int id = 1; id <= NODES; id++) {
                    if (opensAdminPort(id, nodes[id])) continue;
                    System.out.println("after " + restarts + " restarts, node " + id + " does not open its admin port");
                    requireCause(folder.resolve(id + ".log"));
                    return true;
                }
                nodes[NODES].destroyForcibly().waitFor();
                nodes[NODES] = start(folder, NODES);
            }
            System.out.println("no start hung");
            return false;
        } finally {
            for (Process node : nodes) if (node != null) node.destroyForcibly().waitFor();
        }
    }

    private static void requireCause(Path log) throws IOException {
        String exit = "committer exiting: __chronik_metadata:0";
        if (!new String(Files.readAllBytes(log), UTF_8).contains(exit))
            throw new IOException("the hang has another cause");
        System.out.println("it logged: " + exit);
    }

    private static Process start(Path folder, int id) throws IOException {
        var config = new StringBuilder("enabled = true\nreplication_factor = 3\nmin_insync_replicas = 2\n");
        config.append("node_id = %d\ndata_dir = '%s'\n".formatted(id, folder.resolve("data" + id)));
        config.append("[bind]\n" + addresses(id) + "[advertise]\n" + addresses(id));
        for (int peer = 1; peer <= NODES; peer++) config.append("[[peers]]\nid = " + peer + "\n" + addresses(peer));
        Path file = Files.writeString(folder.resolve(id + ".toml"), config);
        return new ProcessBuilder(CHRONIK, "start", "--bind=127.0.0.1", "--config=" + file)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(id + ".log").toFile())
                .start();
    }

    private static String addresses(int id) {
        return "kafka = '127.0.0.1:910%d'\nwal = '127.0.0.1:920%d'\nraft = '127.0.0.1:930%d'\n".formatted(id, id, id);
    }

    private static boolean opensAdminPort(int id, Process node) throws Exception {
        for (int waitedMs = 0; waitedMs < WAIT_MS; waitedMs += POLL_MS) {
            if (!node.isAlive()) throw new IOException("node " + id + " exited with " + node.exitValue());
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), ADMIN_PORT_BASE + id)) {
                return socket.isConnected();
            } catch (IOException e) {
                Thread.sleep(POLL_MS);
            }
        }
        return false;
    }
}
