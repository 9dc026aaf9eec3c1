package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which program the cases test in a project, and that it stays the same during a run. */
@Tag("long")
class ProjectBuildTest {
    private static final String STARTS = "systems.rimio.Rimio.cluster(c).start();";
    private static final String PASSES = "c.check(\"it.holds\", 1, is(1));";
    /** Notes how the program under test exits. */
    private static final String RUNS = """
        var program = cluster.Program.of(c.options().binary().orElseThrow(), c.options(), c.repository());
        c.check("program.exits-with-0", new ProcessBuilder(program.words()).start().waitFor(), is(0));
        """;

    private SyntheticRepository repository;

    @BeforeEach
    void make() throws IOException {
        repository = new SyntheticRepository();
    }

    @AfterEach
    void delete() {
        repository.close();
    }

    private void with(String name, String system, String header, String body) throws IOException {
        Path file = repository.with(name, header, body).root.resolve("cases/" + name + ".java");
        Files.writeString(file, Files.readString(file).replace("//SYSTEM none", "//SYSTEM " + system));
    }

    private Path script(String name, String text) throws IOException {
        Path file = Files.createDirectories(repository.root.resolve("target/release"))
                .resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + text + "\n").toFile().setExecutable(true);
        return file;
    }

    @Test
    void aBrokenBuildIsRedAndGetsTheUsersLogLevel() throws Exception {
        with("001_starts", "object-store", "", STARTS);
        script("rimio", "echo level $RUST_LOG; exit 1");
        var ended = repository.await(repository.start(Map.of("RUST_LOG", "a=trace"), "001", "--build-if-missing"));
        assertThat(ended.output(), ended.exitCode(), is(3));
        assertThat(
                ended.output(), allOf(startsWith("Testing target/release/rimio.\n"), containsString("level a=trace")));
        assertThat(ended.lastLine(), is("Tested: target/release/rimio."));
    }

    @ParameterizedTest
    @CsvSource({
        "rimio, object-store, rimio",
        "amberio, object-store, amberio",
        "chronik-server, log, chronik",
        "ferrium-server, key-value, ferrium"
    })
    void aProgramIsTheTargetOfItsKindAlone(String program, String system, String target) throws Exception {
        String expects = "c.check(\"it.is-the-target\", c.options().target(c.header()), is(\"%s\"));";
        with("001_ours", system, "", expects.formatted(target));
        with("002_other", "pipeline", "", expects.formatted("reference"));
        script(program, "exit 0");
        assertThat(
                repository.run("--all-cases").lastLine(),
                is("All integration cases passed. Tested: target/release/" + program + ", the reference server."));
        assertThat(
                repository.await(repository.startAlone("001_ours")).lastLine(),
                allOf(containsString("PASS"), containsString(" on target/release/" + program)));
        assertThat(repository.run("001", "--target", "reference").verdicts().get("001_ours"), is("FAIL"));
    }

    private void withCasesOfTwoSystems() throws IOException {
        with("001_ours", "object-store", "//TAGS first", "c.options().binary();" + PASSES);
        with("002_ours", "object-store", "", "c.options().binary();" + PASSES);
        with("101_other", "log", "//TAGS first feeds", PASSES);
    }

    private List<String> listed(String... options) throws Exception {
        String output = repository.run(ArrayUtils.addFirst(options, "list")).output();
        return output.lines()
                .filter(line -> line.matches("\\d{3} .*"))
                .map(line -> line.substring(0, 3))
                .toList();
    }

    @Test
    void aCommandThatNamesNoCasesRunsThoseOfTheBuild() throws Exception {
        withCasesOfTwoSystems();
        assertThat("without a build", listed(), is(List.of("001", "002", "101")));
        script("rimio", "exit 0");
        var ended = repository.run();
        assertThat(ended.verdicts(), is(Map.of("001_ours", "PASS", "002_ours", "PASS")));
        assertThat(
                ended.output(),
                startsWith("Selected 2 of 3 cases, to test this project's target/release/rimio;"
                        + " --all-cases selects all.\n"));
        assertThat(listed(), is(List.of("001", "002")));
        assertThat(listed("--tags", "first"), is(List.of("001")));
        assertThat(listed("--shard", "1/2"), is(List.of("001")));
        assertThat(listed("--shard", "2/2"), is(List.of("002")));
    }

    @Test
    void theCasesOfOtherSystemsRunWhenTheyAreAskedFor() throws Exception {
        withCasesOfTwoSystems();
        Path program = script("rimio", "exit 0");
        assertThat(listed("--all-cases"), is(List.of("001", "002", "101")));
        assertThat(listed("2-199"), is(List.of("002", "101")));
        assertThat(listed("--system", "log,object-store"), is(List.of("001", "002", "101")));
        assertThat("no case of the build has this tag", listed("--tags", "feeds"), is(List.of("101")));
        assertThat(
                repository.run("--chronik-binary", program.toString()).verdicts(),
                is(Map.of("001_ours", "PASS", "002_ours", "PASS", "101_other", "PASS")));
    }

    @Test
    void aMissingBuildStopsACommandThatNamesNoCases() throws Exception {
        withCasesOfTwoSystems();
        Files.writeString(repository.root.resolve("Cargo.toml"), "[[bin]]\nname = \"rimio\"\n");
        var ended = repository.run();
        assertThat(
                ended.output(),
                is("target/release/rimio is missing: --build-if-missing builds it,"
                        + " and --all-cases runs all cases without it\n"));
        assertThat(ended.exitCode(), is(2));
        assertThat(listed(), is(List.of("001", "002")));
    }

    @Test
    void cargoBuildsAMissingProgramOfAWorkspace() throws Exception {
        with("001_runs", "object-store", "", RUNS);
        Path member =
                Files.createDirectories(repository.root.resolve("server/src")).getParent();
        Files.writeString(repository.root.resolve("Cargo.toml"), "[workspace]\nmembers = [\"server\"]\n");
        Files.writeString(member.resolve("Cargo.toml"), "[package]\nname = \"rimio\"\nversion = \"0.1.0\"\n");
        Files.writeString(member.resolve("src/main.rs"), "fn main() { broken }");
        assertThat(repository.run("001").output(), containsString("target/release/rimio is missing"));
        var ended = repository.run("001", "--build-if-missing");
        assertThat(ended.output(), allOf(containsString("cargo build in"), not(containsString("=== Running"))));
        assertThat(ended.exitCode(), is(3));
        Files.writeString(member.resolve("src/main.rs"), "fn main() {}");
        ended = repository.run("001", "--build-if-missing");
        assertThat(ended.output(), ended.lastLine(), is("All integration cases passed. Tested: target/release/rimio."));
        assertThat(ended.output(), not(containsString("Ignored")));
    }

    @Test
    void aRebuildInMidRunChangesNothing() throws Exception {
        Path program = script("rimio", "");
        Files.write(program, Files.readAllBytes(Path.of("/bin/true")));
        String rebuilds =
                "java.nio.file.Files.writeString(java.nio.file.Path.of(\"" + program + "\"), \"#!/bin/false\");\n";
        script("sibling", "");
        with("001_rebuilds", "object-store", "", rebuilds + RUNS + """
            var sibling = java.nio.file.Path.of(program.words().getFirst()).resolveSibling("sibling");
            c.check("program.has-its-siblings", java.nio.file.Files.exists(sibling), is(true));
            """);
        var ended = repository.run("001");
        assertThat(ended.output(), ended.exitCode(), is(0));
        assertThat(Files.exists(repository.root.resolve("runs/latest/.builds")), is(false));
        assertThat(
                "a script stays in its place",
                repository.run("001").reasons().get("001_rebuilds"),
                containsString("has changed since the run began"));
    }

    @Test
    void aDanglingLinkIsNoReasonToTestTheReferenceServer() throws Exception {
        with("001_passes", "object-store", "", PASSES);
        Files.createSymbolicLink(script("other", "").resolveSibling("rimio"), Path.of("/no/such"));
        assertThat(repository.run("001").output(), startsWith("--binary target/release/rimio: no such file"));
    }

    @Test
    void aScriptIsBuiltOncePerRun() throws Exception {
        with("001_builds", "object-store", "", """
            var first = java.nio.file.Files.createFile(c.workspace().dataFolder().resolve("first")).toRealPath();
            var script = java.nio.file.Path.of("server.java");
            kit.program.PinnedBuilds.script(script, c.options(), () -> first);
            var second = kit.program.PinnedBuilds.script(script, c.options(), first::getParent);
            c.check("build.is-the-first", second, is(first));
            """);
        var ended = repository.run("001");
        assertThat(ended.output(), ended.exitCode(), is(0));
    }

    @Test
    void aGateSparesTheReferenceServerAlone() throws Exception {
        with("001_gated", "object-store", "//GATE include-s3 unless-reference", "c.options().binary();" + PASSES);
        assertThat(repository.run().verdicts(), is(Map.of("001_gated", "PASS")));
        assertThat(repository.run("--include-s3").output(), not(containsString("Ignored")));
        script("rimio", "exit 0");
        assertThat(repository.run().verdicts(), is(Map.of("001_gated", "SKIP")));
        assertThat(repository.run("--include-s3").verdicts(), is(Map.of("001_gated", "PASS")));
        var byVariable = repository.await(repository.start(Map.of("RIMIO_ENABLE_S3_IT", "1")));
        assertThat(byVariable.verdicts(), is(Map.of("001_gated", "PASS")));
    }

    @ParameterizedTest
    @CsvSource({
        "object-store, --binary",
        "object-store, --tlc-jar",
        "object-store, --old-binary",
        "log, --chronik-binary",
        "log, --toxiproxy-bin",
        "key-value, --ferrium-binary",
        "key-value, --schedule",
        "pipeline, --minio-binary"
    })
    void aWrongPathIsAUsageError(String system, String flag) throws Exception {
        with("001_passes", system, "", PASSES);
        var ended = repository.run("001", flag, "/no/such");
        assertThat(ended.output(), is(flag + " /no/such: no such file\n"));
        assertThat(ended.exitCode(), is(2));
    }

    @Test
    void aProductsNameIsNotTakenForTheReferenceServer() throws Exception {
        with("001_passes", "object-store", "", PASSES);
        Files.writeString(repository.root.resolve("expected/rimio.yaml"), "rows: []\n");
        assertThat(repository.run("001", "--target", "rimio").output(), startsWith("--target rimio needs its program"));
        var ended = repository.await(repository.start(Map.of("AMBERIO_REDIS_URL", "redis://127.0.0.1:1"), "001"));
        assertThat(ended.output(), containsString("Ignored without --profile amberio: AMBERIO_REDIS_URL"));
    }
}
