package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.containsString;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.finding.Rate;
import hunt.simulated.site.SavedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.Result;
import kit.cli.Commands;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cases without a server under {@code --simulate}. */
@Tag("long")
class SimulatedCaseTest {
    private static final String NAME = "001_waits";
    private static final String WAITS_AND_READS = """
        c.step("an hour passes", () -> Thread.sleep(3_600_000));
        c.note("log: " + c.workspace().file("case.log"));
        c.note("version: " + kit.FileVersion.of(new java.io.File("server")));
        c.check("server.is-fixed", java.nio.file.Files.readString(java.nio.file.Path.of("server")), is("good"));
        """;

    @Test
    void aFailureReplaysExactlyUntilAnInputChanges() throws Exception {
        try (var repository = new SyntheticRepository().with(NAME, "", WAITS_AND_READS)) {
            Path server = Files.writeString(repository.root.resolve("server"), "evil");
            var first = repository.run("--simulate", "--seed", "7");
            assertThat(first.output(), first.verdicts(), is(Map.of(NAME, "FAIL")));
            Path saved = repository.caseFolder(NAME).toRealPath();
            String trace = "trace " + SavedRun.read(saved).trace();
            assertThat(first.output(), stringContainsInOrder(trace, "a second run had the same trace"));
            assertThat(SavedRun.read(saved).rate(), is(new Rate(1, 1)));
            Result result = Result.read(saved.resolve("result.json"));
            assertThat(result.durationMs(), greaterThan(Duration.ofHours(1).toMillis()));
            assertThat(result.notes(), hasItem("log: " + repository.root.relativize(saved.resolve("case.log"))));

            Files.setLastModifiedTime(server, FileTime.fromMillis(0));
            String[] direct = {
                ".", "cases/" + NAME + ".java", "--seed=7", "--simulate", "--pcap", "--replay-of=" + saved
            };
            var alone = repository.await(
                    repository.java(List.of(), Map.of("OTHER", "shell"), ScriptStart.class.getName(), direct));
            assertThat(alone.output(), stringContainsInOrder("an hour passes", trace, "has the same inputs and trace"));
            assertThat(alone.exitCode(), is(1));

            Files.writeString(server, "good");
            var fixed = repository.run(replayArguments(saved.toString(), "--scheduler-seeds", "2"));
            assertThat(fixed.output(), stringContainsInOrder("not exact", server.toString(), "0 of 2 attempts failed"));
            assertThat(fixed.exitCode(), is(0));

            Path failedByChance = repository.caseFolder(NAME).toRealPath().resolve("simulation.json");
            var json = (ObjectNode) Json.MAPPER.readTree(failedByChance.toFile());
            json.put("trace", "other").remove("rate");
            json.withArrayProperty("failedChecks").add("001/server.is-fixed");
            Json.MAPPER.writeValue(failedByChance.toFile(), json);
            var unchanged = repository.run(replayArguments(failedByChance.toString(), "--scheduler-seeds", "2"));
            assertThat(unchanged.output(), unchanged.verdicts(), is(Map.of(NAME, "INCONCLUSIVE")));
            assertThat(unchanged.output(), containsString("nothing is fixed"));
        }
    }

    static String[] replayArguments(String... given) {
        var command = new ReplayCommand();
        return command.runArguments(Commands.parser(command, "run_all.java").parseArgs(given))
                .toArray(String[]::new);
    }

    @Test
    void anEarlyEndHasNoVerdictALoadIsSkippedAndAFalseAssertFails() throws Exception {
        try (var repository = new SyntheticRepository()
                .with("001_dies", "", "c.check(\"one.is-two\", 1, is(2)); Runtime.getRuntime().halt(0);")
                .with("003_asserts", "", "assert 1 == 2 : \"one value is missing\";")
                .with("002_load", "//TAGS load", "c.check(\"one.is-one\", 1, is(1));")) {
            var ended = repository.run("--simulate", "--seed", "7", "--jobs", "1");
            assertThat(
                    ended.output(),
                    ended.verdicts(),
                    is(Map.of("001_dies", "ERROR", "002_load", "SKIP", "003_asserts", "FAIL")));
            assertThat(ended.reasons().get("003_asserts"), containsString("AssertionError: one value is missing"));
            assertThat(ended.reasons().get("001_dies"), endsWith("in real time: ./jbang cases/001_dies.java --seed 7"));
            assertThat(Files.exists(repository.caseFolder("001_dies").resolve("case.log")), is(true));
        }
    }
}
