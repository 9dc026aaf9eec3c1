package runner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import cluster.Port;
import cluster.Wait;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import kit.ChildProcess;
import kit.Repository;
import kit.text.Json;
import org.apache.commons.lang3.function.FailableConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The generated hosts of storage libraries compile, say what is missing, and speak the whole protocol. */
@Tag("long")
class EngineTemplatesTest {
    private static final Path ROOT = Repository.find().root();
    private static final String OPEN = "'op':'open','data':'folder','settings':{'size':'8'}";

    @TempDir
    private Path folder;

    @Test
    void python() throws IOException {
        check("python", "engine.py", () -> {}, "python3", "engine.py");
    }

    @Test
    void go() throws IOException {
        check("go", "engine.go", () -> build("go", "build", "-buildvcs=false"), sources() + "/engine");
    }

    @Test
    void rust() throws IOException {
        String target = ROOT.resolve(".cache/rust-client/engine").toString();
        Runnable build = () -> build("cargo", "build", "--config", "profile.dev.debug=false", "--target-dir", target);
        check("rust", "engine.rs", build, target + "/debug/engine");
    }

    private Path sources() {
        return folder.resolve("store-engine");
    }

    private void build(String... command) {
        ChildProcess.output(ChildProcess.of(command).directory(sources().toFile()), Map.of());
    }

    private void check(String language, String source, Runnable build, String... command) throws IOException {
        new UserFolder(folder).newDriver("store.yaml", "--embedded", "--lang", language);
        build.run();
        run(command, host -> host.expectError(OPEN, "unknown", " in " + source));
        Files.write(sources().resolve(source), Files.readAllBytes(ROOT.resolve("tests/runner/engines/" + source)));
        build.run();
        run(command, EngineTemplatesTest::checkOperations);
    }

    private static void checkOperations(Connection host) throws IOException {
        String offered = ",'operations':['scan','snapshot','verify','backup'],'maintenance':['clear']";
        String large = "x".repeat(2 << 20);
        host.expectOk(OPEN, offered);
        host.expectOk("'op':'get','key':'opened'", ",'value':'folder8'");
        host.expectOk("'op':'write','sync':true,'batch':{'a':'','b':'2','c':'" + large + "','opened':null}", "");
        host.expectOk("'op':'get','key':'opened'", ",'value':null");
        host.expectOk("'op':'get','key':'c'", ",'value':'" + large + "'");
        host.expectOk("'op':'scan','from':'a','to':'c'", ",'entries':[['a',''],['b','2']]");
        host.expectOk("'op':'snapshot','from':'b','to':'c','hold_ms':1", ",'first':[['b','2']],'second':[['b','2']]");
        host.expectError("'op':'write','sync':false,'batch':{}", "fail", "busy");
        host.expectError("'op':'verify'", "unknown", "damaged");
        host.expectOk("'op':'backup','folder':'copy','from':'a','to':'z'", ",'entries':[['opened','copy8']]");
        host.expectOk("'op':'get','key':'backup'", ",'value':'copy'");
        host.expectError("'op':'backup','folder':'other','from':'a','to':'z'", "unknown", "damaged");
        host.expectError("'op':'other'", "unknown", "unknown operation");
        host.expectOk("'op':'maintain','task':'clear'", "");
        host.expectOk("'op':'get','key':'b'", ",'value':null");
        host.expectOk("'op':'close'", "");
        host.expectError("'op':'get','key':'b'", "unknown", "not open");
        host.expectOk(OPEN, offered);
    }

    /** Talks to the program after one connection has closed, and while another is idle. */
    private void run(String[] command, FailableConsumer<Connection, IOException> talk) throws IOException {
        try (Port port = Port.free()) {
            ProcessBuilder builder =
                    ChildProcess.of(command).directory(sources().toFile());
            builder.environment().put("CASEBOOK_ADDRESS", port.address());
            port.release();
            Process host =
                    builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            try {
                connect(host, port).close();
                try (Socket _ = connect(host, port);
                        Socket socket = connect(host, port)) {
                    socket.setSoTimeout(60_000);
                    var replies = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
                    talk.accept(new Connection(socket, replies));
                }
            } finally {
                host.destroyForcibly().onExit().join();
            }
        }
    }

    private static Socket connect(Process host, Port port) {
        Runnable alive = () -> assertThat("the host runs", host.isAlive(), is(true));
        return Wait.until(
                "the host listens",
                Duration.ofMinutes(1),
                alive,
                () -> Wait.Seen.done(new Socket(InetAddress.ofLiteral("127.0.0.1"), port.number())));
    }

    /** Takes requests and replies as the fields of a JSON object, with single quotes. */
    private record Connection(Socket socket, BufferedReader replies) {
        void expectOk(String request, String fields) throws IOException {
            assertThat(ask(request), is(Json.MAPPER.readTree(line("'outcome':'ok'" + fields))));
        }

        void expectError(String request, String outcome, String error) throws IOException {
            JsonNode reply = ask(request);
            assertThat(reply.path("outcome").asText(), is(outcome));
            assertThat(reply.path("error").asText(), containsString(error));
        }

        private JsonNode ask(String request) throws IOException {
            socket.getOutputStream().write(line(request).getBytes(UTF_8));
            return Json.MAPPER.readTree(replies.readLine());
        }

        private static String line(String fields) {
            return "{" + fields.replace('\'', '"') + "}\n";
        }
    }
}
