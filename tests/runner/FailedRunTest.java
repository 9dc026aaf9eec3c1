package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Repository;
import kit.Result;
import kit.TextFile;
import kit.Verdict;
import kit.text.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failed run explains itself: by why, by events, against the last run, and in a file to attach. */
@Tag("long")
class FailedRunTest {
    private static final String FAILS = """
        c.trail().exchange("GET /k -> 2");
        java.nio.file.Files.writeString(c.workspace().file("nodes/n1.log"), "login with Fl4gSecret");
        c.faultBegins("cut", "n1").tookEffect("refused");
        c.step("réad", () -> c.check("get.is-fresh", 2, is(1)));\
        """;
    private SyntheticRepository repository;

    @BeforeEach
    void make() throws Exception {
        repository = new SyntheticRepository().with("001_stale", "//CLAUSES 1 get.* 2 put.* 4", FAILS);
        Files.writeString(
                Files.createDirectories(repository.root.resolve("docs/contracts"))
                        .resolve("none.md"),
                """
                | X1 | Reads are fresh. | must | here |
                | X2 | Writes last. | must | here |
                | X3 | Terms grow. | must | here |
                | X4 | The server answers. | must | here |
                | X5 | `a.b` holds. | must | here |
                <!-- clauses of none: by hand -->
                """);
    }

    @AfterEach
    void delete() {
        repository.close();
    }

    private String report() throws IOException {
        return TextFile.of(repository.caseFolder("report.html"));
    }

    @Test
    void whyExplainsEachCauseOnce() throws Exception {
        repository.with("002_alike", "", FAILS).run("--seed", "5", "--s3-secret-key", "Fl4gSecret");
        var why = repository.run("why");
        assertThat(why.exitCode(), is(0));
        assertThat(
                why.output(),
                stringContainsInOrder(
                        "2 of 2",
                        "### FAIL 001_stale",
                        "GET /k -> 2",
                        "was <2>",
                        "X1: Reads are fresh.",
                        "cut of n1",
                        "n1  login with ***",
                        "./jbang run_all.java 001 --seed 5",
                        "001_stale.zip",
                        "002_alike fails alike"));
        assertThat(why.output(), not(anyOf(containsString("### FAIL 002"), containsString("Fl4gSecret"))));
        assertThat(report(), containsString("Clause X1: Reads are fresh."));
    }

    @Test
    void aCheckLeadsToItsClauses() {
        var checkout = new Repository(repository.root);
        var promises = Stream.of("001/put.ok", "001/x3.terms", "001/other.check", "001/a.b")
                .map(id -> Contract.promises(
                        Contract.all(checkout), CaseFile.all(checkout).getFirst(), id))
                .toList();
        assertThat(
                promises.toString(),
                is("[[X2: Writes last.], [X3: Terms grow.], [X4: The server answers.], [X5: `a.b` holds.]]"));
    }

    @Test
    void wrongUseIsRefused() throws Exception {
        for (String line : List.of("why", "--format xml", "list --format json"))
            assertThat(line, repository.run(line.split(" ")).exitCode(), is(2));
        repository.run();
        assertThat(repository.run("why", "001").exitCode(), is(2));
        repository.await(repository.startAlone("001_stale"));
        assertThat("an older run is not shown", repository.run("why").output(), containsString("cases/001_stale.java"));
    }

    @Test
    void aRepeatedFlagIsHandedOnOnce() throws Exception {
        assertThat(
                repository.run("--seed", "5", "--defect", "a", "--defect", "b").output(),
                containsString("--seed 5 --defect a --defect b\n"));
    }

    @Test
    void failuresAreNewStillThereOrGone() throws Exception {
        String other = "c.check(\"put.ok\", 2, is(1));";
        repository.run();
        assertThat(report(), containsString("data-marks=\"FAIL\""));
        repository.with("001_stale", "", other).run();
        assertThat("a check that did not run is not gone", report(), containsString("data-marks=\"FAIL,new\""));
        repository
                .with("001_stale", "", other + "c.check(\"get.is-fresh\", 1, is(1));")
                .run();
        assertThat(report(), containsString("data-marks=\"FAIL,still there,gone\""));
        repository.run("--target", "other");
        assertThat(report(), containsString("data-marks=\"FAIL\""));
        repository.with("001_stale", "", FAILS).run();
        assertThat("a failure that returns", report(), containsString("data-marks=\"FAIL,new\""));
        Result ofAnother = Result.broken("001_stale", "", "another", Verdict.FAIL, "");
        assertThat(new PastRuns(new Repository(repository.root), "reference").failing(ofAnother), is(nullValue()));
    }

    @Test
    void eventsComeWhileTheCaseRunsAndAreAllOfStandardOutput() throws Exception {
        repository.with(
                "001_stale",
                "//CLAUSES 1",
                FAILS + "while (!c.repository().root().resolve(\"go\").toFile().exists()) Thread.sleep(20);");
        var line = SyntheticRepository.line(List.of(), RunAllProcess.class.getName(), "--format", "json");
        var builder = new ProcessBuilder(line)
                .redirectError(repository.root.resolve("err").toFile())
                .redirectOutput(repository.root.resolve(RunAllAgain.OUTPUT).toFile());
        builder.environment().put("CASEBOOK_HOME", repository.root.toString());
        Process run = builder.start();
        repository.awaitOutput(1, "violation-found");
        Files.createFile(repository.root.resolve("go"));
        JsonNode events = Json.MAPPER.readTree(
                repository.await(run).output().lines().toList().toString());
        assertThat(
                events.findValuesAsText("event"),
                contains(
                        "run-started",
                        "case-started",
                        "step-started",
                        "violation-found",
                        "check-failed",
                        "case-ended",
                        "run-ended"));
        assertThat(
                Stream.of("/2/step", "/4/failure/got", "/4/clauses/0", "/5/verdict", "/6/exitCode")
                        .map(at -> events.at(at).asText())
                        .toList(),
                contains("réad", "was <2>", "X1: Reads are fresh.", "FAIL", "1"));
        assertThat(TextFile.of(repository.root.resolve("err")), containsString("FAILED cases:"));
    }

    @Test
    void theAttachmentHasTheEvidenceAndNoSecrets() throws Exception {
        repository.with("001_stale", "", FAILS + """
            c.note("server 1.2.3");
            java.nio.file.Files.writeString(c.workspace().dataFolder().resolve("rows"), "data");
            java.nio.file.Files.write(c.workspace().file("nodes/n1.p12"), new byte[9]);
            java.nio.file.Files.writeString(c.workspace().file("nodes/n1.conf"),
                "key=-----BEGIN EC PRIVATE KEY-----\\nk3ybytes\\n-----END EC PRIVATE KEY-----\\nport=1");
            """).run("--s3-secret-key", "Fl4gSecret");
        try (var zip =
                FileSystems.newFileSystem(repository.caseFolder("001_stale").resolve("001_stale.zip"))) {
            List<String> files = Leftovers.below(zip.getPath("/"));
            assertThat(
                    files,
                    contains(
                            "001_stale.java",
                            "README.md",
                            "case.log",
                            "nodes/n1.conf",
                            "nodes/n1.log",
                            "report.html",
                            "result.json"));
            for (String file : files)
                assertThat(file, TextFile.of(zip.getPath(file)), not(matchesPattern("(?s).*(Fl4gSecret|k3ybytes).*")));
            assertThat(TextFile.of(zip.getPath("nodes/n1.conf")), is("key=***\nport=1\n"));
            assertThat(
                    TextFile.of(zip.getPath("README.md")),
                    stringContainsInOrder("GET /k -> 2", "FAIL  réad", "Java " + Runtime.version(), "server 1.2.3"));
            assertThat(TextFile.of(zip.getPath("report.html")), containsString("href=\"nodes/n1.log\""));
        }
    }
}
