package toxiproxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import links.wire.Wire;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which Toxiproxy a case gets, and that it says so. */
class ToxiproxyServerTest {
    @TempDir
    Path temp;

    private Result found(String... flags) throws IOException {
        return TestCase.run(temp, List.of(flags), c -> {
            var server = ToxiproxyServer.of(c);
            c.check(
                    "server.answers",
                    new ProxyApi(server.host(), server.port()).proxies().isEmpty(),
                    is(true));
        });
    }

    private String log() throws IOException {
        return Files.readString(temp.resolve("999_test/case.log"));
    }

    @Test
    void theWordChoosesTheEmbeddedOne() throws IOException {
        assertThat(found("--toxiproxy-bin", "embedded").verdict(), is(Verdict.PASS));
        assertThat(log(), matchesPattern("(?s).*toxiproxy: embedded\n.*"));
    }

    @Test
    void aGivenOneIsStartedAndEnds() throws IOException {
        assertThat(found("--toxiproxy-bin", RealToxiproxy.binary()).verdict(), is(Verdict.PASS));
        assertThat(log(), stringContainsInOrder("toxiproxy: 127.0.0.1:", "as given)", "toxiproxy ended"));
    }

    @Test
    void aFileThatIsNoneIsAnError() throws IOException {
        var result = found("--toxiproxy-bin", temp.resolve("none").toString());
        assertThat(result.verdict(), is(Verdict.ERROR));
        assertThat(result.reason(), containsString("or 'embedded'; " + temp.resolve("none") + ": no such file"));
    }

    /** Answers as a Toxiproxy does; what it is asked to create is there, or shut in with it, as in a container. */
    private static HttpServer answering(boolean inReach, List<Wire> created) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            byte[] asked = exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            if (path.equals("/populate") && inReach)
                for (var p : new ObjectMapper().readTree(asked))
                    created.add(new Wire(
                            "p",
                            p.path("listen").asText(),
                            Wire.to(p.path("upstream").asText())));
            boolean delete = exchange.getRequestMethod().equals("DELETE");
            if (delete) created.forEach(Wire::close);
            String proxy = "{\"name\": \"p\", \"listen\": \"\", \"upstream\": \"\", \"enabled\": true}";
            byte[] answer = (path.startsWith("/proxies/") ? proxy : "{}").getBytes();
            exchange.sendResponseHeaders(delete ? 204 : 200, delete ? -1 : answer.length);
            if (!delete) exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        return server;
    }

    @Test
    void oneWhoseProxiesCannotBeReachedIsNotChosen() throws IOException {
        for (boolean inReach : new boolean[] {true, false}) {
            List<Wire> created = new ArrayList<>();
            HttpServer server = answering(inReach, created);
            try {
                assertThat(ToxiproxyServer.reaches(server.getAddress().getPort()), is(inReach));
                assertThat(
                        "it leaves nothing",
                        created.stream().filter(Wire::listens).toList(),
                        is(empty()));
            } finally {
                server.stop(0);
            }
        }
    }

    @Test
    void oneThatRunsIsUsedWhenNoneIsGiven() throws IOException {
        boolean onPath = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "toxiproxy-server")));
        assumeTrue(System.getenv("TOXIPROXY_BIN") == null && !onPath, "another one comes first");
        HttpServer running = answering(true, new ArrayList<>());
        int port = running.getAddress().getPort(); // not 8474, where cases beside this test would take the mock
        try {
            assertThat(foundAt(port), is("127.0.0.1:" + port + " (found running)"));
        } finally {
            running.stop(0);
        }
        assertThat("without any", foundAt(port), is("embedded"));
    }

    private String foundAt(int usualPort) throws IOException {
        var server = new StringBuilder();
        TestCase.run(temp, List.of(), c -> server.append(ToxiproxyServer.found(c, usualPort)));
        return server.toString();
    }
}
