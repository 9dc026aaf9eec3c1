//JAVA 25+

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A member that is removed during a physical compaction panics. The variable ETCD names the server's binary. */
public class EtcdPanicsAtRemoval {
    private static final String ETCD = System.getenv().getOrDefault("ETCD", "etcd");
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final int ATTEMPTS = 10;
    private static final int REVISIONS = 400;

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("etcd-compaction-at-removal");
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
        if (panics(Files.createDirectory(folder.resolve("control")), false))
            throw new IllegalStateException("the control panics too");
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++)
            if (panics(Files.createDirectory(folder.resolve("attempt" + attempt)), true)) return true;
        return false;
    }

    private static boolean panics(Path folder, boolean physical) throws Exception {
        try (var first = new Member("first", folder);
                var second = new Member("second", folder)) {
            String both = first.entry() + "," + second.entry();
            first.start(both);
            second.start(both);
            for (int i = 0; i < REVISIONS; i++) first.post("kv/put", "{\"key\":\"a2V5\"}");
            String id = second.post("kv/range", "{\"key\":\"a2V5\"}")
                    .replaceAll("(?s).*\"member_id\": ?\"(\\d+)\".*", "$1");
            String compaction = "{\"revision\":" + REVISIONS + ",\"physical\":" + physical + "}";
            var reply =
                    HTTP.sendAsync(second.request("kv/compaction", compaction), HttpResponse.BodyHandlers.ofString());
            Thread.sleep(300); // the compaction has begun, and takes seconds
            if (physical && reply.isDone())
                throw new IllegalStateException("the compaction ended before the removal: "
                        + reply.get().body());
            first.post("cluster/member/remove", "{\"ID\":\"" + id + "\"}");
            if (!second.process.waitFor(20, TimeUnit.SECONDS)) throw new TimeoutException("the removed member runs on");
            reply.cancel(true);
            boolean hasPanicked =
                    new String(Files.readAllBytes(second.log), UTF_8).matches("(?s).*\npanic: .*ForceCommit.*");
            System.out.println("physical=" + physical + ": exit code " + second.process.exitValue()
                    + (hasPanicked ? ", panic in ForceCommit" : ""));
            return hasPanicked;
        }
    }

    private static String freeUrl() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "http://127.0.0.1:" + socket.getLocalPort();
        }
    }

    private static final class Member implements AutoCloseable {
        private final String name;
        private final Path log;
        private final String peerUrl = freeUrl();
        private final String clientUrl = freeUrl();
        private Process process;

        Member(String name, Path folder) throws IOException {
            this.name = name;
            log = folder.resolve(name + ".log");
        }

        String entry() {
            return name + "=" + peerUrl;
        }

        void start(String cluster) throws IOException {
            var builder = new ProcessBuilder(
                    ETCD,
                    "--name=" + name,
                    "--data-dir=" + log.resolveSibling(name),
                    "--listen-peer-urls=" + peerUrl,
                    "--initial-advertise-peer-urls=" + peerUrl,
                    "--listen-client-urls=" + clientUrl,
                    "--advertise-client-urls=" + clientUrl,
                    "--initial-cluster=" + cluster,
                    "--compaction-batch-limit=1");
            process = builder.redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
        }

        HttpRequest request(String path, String json) {
            return HttpRequest.newBuilder(URI.create(clientUrl + "/v3/" + path))
                    .timeout(Duration.ofSeconds(20))
                    .POST(HttpRequest.BodyPublishers.ofString(json))
                    .build();
        }

        String post(String path, String json) throws Exception {
            String failure = "";
            for (int attempt = 0; attempt < 100 && process.isAlive(); attempt++) {
                try {
                    var response = HTTP.send(request(path, json), HttpResponse.BodyHandlers.ofString());
                    if (response.statusCode() == 200) return response.body();
                    failure = response.body();
                } catch (IOException e) {
                    failure = e.toString();
                }
                Thread.sleep(200);
            }
            throw new IOException(name + ", " + path + ": " + failure);
        }

        @Override
        public void close() {
            if (process != null) process.destroyForcibly().onExit().join();
        }
    }
}
