package runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kit.ChildProcess;
import kit.Repository;
import kit.os.OperatingSystem;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The generated clients compile, and take only status 200 from the node itself for success. */
@Tag("long")
class ClientTemplatesTest {
    @TempDir
    private Path folder;

    @Test
    void python() throws IOException {
        generate("python");
        checkOutcomes("python3", folder.resolve("store-client.py").toString());
    }

    @Test
    void go() throws IOException {
        assumeTrue(OperatingSystem.onPath("go").isPresent(), "go is not installed");
        generate("go");
        build("go", "build", "-o", "client", "main.go");
        checkOutcomes(folder.resolve("store-client/client").toString());
    }

    @Test
    void rust() throws IOException {
        assumeTrue(OperatingSystem.onPath("cargo").isPresent(), "cargo is not installed");
        generate("rust");
        // without the Unicode tables for host names, which take most of the build's time
        new UserFolder(folder)
                .edit("store-client/Cargo.toml", "[dependencies]", "[dependencies]\nidna_adapter = \"=1.0.0\"");
        Path target = Repository.find().root().resolve(".cache/rust-client");
        build("cargo", "build", "--quiet", "--config", "profile.dev.debug=false", "--target-dir", target.toString());
        checkOutcomes(target.resolve("debug/client").toString());
    }

    private void generate(String language) {
        new UserFolder(folder).newDriver("store.yaml", "--lang", language);
    }

    private void build(String... command) {
        ChildProcess.output(
                ChildProcess.of(command)
                        .directory(folder.resolve("store-client").toFile()),
                Map.of());
    }

    private static void checkOutcomes(String... command) throws IOException {
        Map<Integer, String> expected = new TreeMap<>(Map.of(200, "ok", 421, "fail"));
        List.of(202, 301, 302, 303, 307, 308, 503).forEach(status -> expected.put(status, "unknown"));
        Process client = ChildProcess.of(command).start();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", ClientTemplatesTest::answer);
        server.start();
        try (var requests = client.outputWriter(UTF_8);
                var replies = client.inputReader(UTF_8)) {
            String address = "127.0.0.1:" + server.getAddress().getPort();
            Map<Integer, String> outcomes = new TreeMap<>();
            for (int status : expected.keySet()) {
                requests.write(
                        Json.line(Map.of("id", status, "op", "set", "address", address, "timeout_ms", 60_000)) + "\n");
                requests.flush();
                outcomes.put(
                        status,
                        Json.MAPPER.readTree(replies.readLine()).path("outcome").asText());
            }
            assertThat(outcomes, is(expected));
        } finally {
            client.destroyForcibly().onExit().join();
            server.stop(0);
        }
    }

    /** The id of a request is the status to answer with. A client that follows a redirect gets 200. */
    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            int asked =
                    Json.MAPPER.readTree(exchange.getRequestBody()).path("id").asInt();
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(exchange.getRequestURI().getPath().equals("/set") ? asked : 200, 2);
            exchange.getResponseBody().write("{}".getBytes(UTF_8));
        }
    }
}
