package runner;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import cluster.Node;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.Leftovers;
import kit.Patience;
import kit.TextFile;
import kit.text.SecretSamples;
import kit.text.SecretSamples.Sample;
import kit.text.Secrets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets that only a case knows stay off the console, and out of all files of its run. */
@Tag("long")
class SecretsOfCasesTest {
    private static final String KEY = "k3y-of-the-store";
    private static final Map<String, String> LOGIN = Map.of("LOGIN", KEY);

    /** Its node gets the secrets on its command line, and logs all samples. Its server echoes each request. */
    private static final String TELLS_ALL = """
        var samples = java.nio.file.Path.of("samples.txt").toAbsolutePath();
        var line = new java.util.ArrayList<>(java.util.List.of("sh", "-c", "cat \\"$0\\"", samples.toString()));
        for (String secret : kit.TextFile.lines(samples.resolveSibling("secrets.txt"))) line.add("--password=" + secret);
        kit.text.Secrets.keepArguments(line);
        var node = c.closeAtEnd(new cluster.Node(c, "n1", java.util.List.of(), line, java.util.Map.of()));
        c.check("node.ends", node.runOnce(line, java.time.Duration.ofMinutes(1)), is(0));
        java.nio.file.Files.copy(samples, c.workspace().file("nodes/n1.conf"));
        var server = com.sun.net.httpserver.HttpServer.create(new java.net.InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(403, body.length);
            try (exchange) { exchange.getResponseBody().write(body); }
        });
        server.start();
        c.closeAtEnd(() -> server.stop(0));
        var web = c.closeAtEnd(new http.Http("client", "http://127.0.0.1:" + server.getAddress().getPort(),
            java.time.Duration.ofMinutes(1), c.trail()));
        var client = c.closeAtEnd(new history.linear.Recorder(c.workspace().file("history.jsonl"))).client("c1");
        var texts = kit.TextFile.lines(samples).stream().filter(text -> !text.contains("\\0")).toList();
        for (int from = 0; from < texts.size(); from += 14) {
            String some = String.join(" ", texts.subList(from, Math.min(texts.size(), from + 14)));
            System.out.println(some);
            c.note(some);
            client.call("n1", some, new history.linear.Action.Get()).unknown();
            c.step(some, () -> c.check("login.works", web.post("/", some.getBytes("UTF-8")).send().text(), is("ok")));
        }\
        """;

    @TempDir
    private Path temp;

    /** Searches each file that users may share, and returns their names. */
    private static List<String> assertNoneIn(Path folder, List<Sample> samples) throws IOException {
        List<String> searched = new ArrayList<>();
        for (String name : Leftovers.below(folder)) {
            if (("/" + name).contains("/data/")) continue;
            searched.add(name);
            if (name.endsWith(".zip")) {
                try (var zip = FileSystems.newFileSystem(folder.resolve(name))) {
                    assertNoneIn(zip.getPath("/"), samples);
                }
            } else
                assertThat(name, SecretSamples.foundIn(Files.readAllBytes(folder.resolve(name)), samples), is(empty()));
        }
        return searched;
    }

    @Test
    void noSecretOfAnyLengthOrEncodingIsShown() throws Exception {
        List<String> secrets = SecretSamples.secrets(11);
        List<Sample> samples = secrets.stream()
                .flatMap(secret -> SecretSamples.of(secret).stream())
                .toList();
        try (var repository = new SyntheticRepository().with("001_tells", "", TELLS_ALL)) {
            Files.write(repository.root.resolve("secrets.txt"), secrets);
            Files.write(
                    repository.root.resolve("samples.txt"),
                    samples.stream().map(Sample::text).toList(),
                    ISO_8859_1);
            var ended = repository.run();
            assertThat(ended.output(), ended.verdicts(), is(Map.of("001_tells", "FAIL")));
            assertThat(
                    assertNoneIn(repository.caseFolder("001_tells").getParent().toRealPath(), samples),
                    hasItems(
                            "report.html",
                            "001_tells/001_tells.zip",
                            "001_tells/history.jsonl",
                            "001_tells/output.log",
                            "001_tells/nodes/n1.conf",
                            "001_tells/nodes/n1.run-1.log"));
            String alone = repository.await(repository.startAlone("001_tells")).output();
            assertThat(alone, containsString("FAIL 001/login.works"));
            assertThat(SecretSamples.foundIn((ended.output() + alone).getBytes(UTF_8), samples), is(empty()));
        }
    }

    @Test
    void aRunThatIsKilledLeavesNoSecret() throws Exception {
        try (var repository = new SyntheticRepository().with("001_waits", "", """
            System.out.println("key " + c.options().secret("LOGIN"));
            var line = java.util.List.of("sh", "-c", "echo key $LOGIN; exec sleep 300");
            var node = c.closeAtEnd(new cluster.Node(c, "n1", java.util.List.of(), line, java.util.Map.of()));
            java.nio.file.Files.writeString(java.nio.file.Path.of("original.txt"), node.log().toString());
            node.start();
            Thread.sleep(300_000);\
            """)) {
            Process runner = repository.start(LOGIN);
            Path log = repository.caseFolder("001_waits").resolve("nodes/n1.log");
            try {
                Patience.lastWhile(List::isEmpty, Duration.ofMinutes(2), () -> TextFile.tail(log, 100));
            } finally {
                runner.destroyForcibly().waitFor();
            }
            assertThat(repository.left(), is(empty()));
            assertThat(Files.readString(log), is("key ***\n"));
            assertNoneIn(repository.root.resolve("runs"), SecretSamples.of(KEY));
            Path original = Path.of(Files.readString(repository.root.resolve("original.txt")));
            assertThat(original + " is left", Files.exists(original), is(false));
        }
    }

    @Test
    void theRunnerMasksWhatALostWorkerPrinted() throws Exception {
        try (var repository = new SyntheticRepository().with("001_dies", "", """
            String line = "key " + c.options().secret("LOGIN") + "\\n";
            System.out.print(line);
            new java.io.FileOutputStream(java.io.FileDescriptor.err).write(line.getBytes());
            Runtime.getRuntime().halt(9);\
            """)) {
            String output = repository.await(repository.start(LOGIN)).output();
            assertThat(output, not(containsString(KEY)));
            Path run = repository.caseFolder("001_dies").getParent().toRealPath();
            assertThat(Files.readString(run.resolve("report.html")), containsString("key ***"));
            assertNoneIn(run, SecretSamples.of(KEY));
        }
    }

    @Test
    void aSecretThatContainsAnotherIsMaskedWhole() {
        Secrets.keep(KEY);
        Secrets.keep(KEY + "-admin");
        assertThat(Secrets.mask(KEY + "-admin"), is("***"));
    }

    @Test
    void aLongLogLineIsMaskedBeforeItIsCut() throws Exception {
        Secrets.keep(KEY);
        Path log = Files.writeString(temp.resolve("n1.log"), "x".repeat(290) + KEY);
        try (var node = new Node("n1", List.of(), List.of("true"), Map.of(), log, null)) {
            assertThat(node.logTail(), containsString("x***"));
        }
    }
}
