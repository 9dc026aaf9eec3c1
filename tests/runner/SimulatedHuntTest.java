package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.containsString;

import com.fasterxml.jackson.databind.JsonNode;
import hunt.finding.SavedFinding;
import hunt.simulated.site.SavedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import kit.Repository;
import kit.Result;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulated hunts of one run each, on an idle process whose workload is faked. */
@Tag("long")
class SimulatedHuntTest {
    private static final String NAME = "001_hunts";
    private static final String UNTAGGED = "//TIMEOUT 900";
    private static final String TAGGED = UNTAGGED + "\n//TAGS hunt";
    private static final String[] ONE_RUN =
            "--simulate --seed 7 --jobs 1 --minutes 0.0001 --shrink-minutes 0 --faults pause --no-probes"
                    .split(" ", -1);

    /** Takes the statements for the rounds after the warm-up, which skip their steps to save time. */
    private static String hunt(String inRuns) {
        return """
            hunt.Hunt.run(c, setup -> {
                var idle = systems.service.Service.of(c).onLoopback()
                        .command(_ -> java.util.List.of("sleep", "900")).ready(_ -> true).start();
                return new hunt.SimpleTarget(idle.deployment(), java.util.Map.of(), false, round -> {
                    boolean isWarmUp = setup.name().equals("c1");
                    if (!isWarmUp) round.skipRemainingSteps();
                    try (var writer = java.util.concurrent.Executors.newSingleThreadScheduledExecutor()) {
                        writer.scheduleAtFixedRate(() -> round.count("write", true, System.nanoTime(), true),
                                0, 200, java.util.concurrent.TimeUnit.MILLISECONDS);
                        round.applyFaults();
                    }
                    c.check("round.is-checked", 1, is(1));
                    if (!isWarmUp) { %s }
                });
            });
            c.check("case.goes-on", 1, is(1));
            """.formatted(inRuns);
    }

    @Test
    void aFindingReplaysExactlyUntilAnInputChanges() throws Exception {
        String body = hunt("""
            c.check("server.is-fixed", java.nio.file.Files.readString(java.nio.file.Path.of("server")), is("good"));
            """);
        try (var repository = new SyntheticRepository().with(NAME, TAGGED, body)) {
            Path kit = Files.createDirectories(repository.root.resolve("lib")).resolve("Casebook.java");
            Files.copy(Repository.find().root().resolve("lib/Casebook.java"), kit); // a found case names its version
            Path server = Files.writeString(repository.root.resolve("server"), "evil");
            var first = repository.run(ONE_RUN);
            assertThat(first.output(), first.verdicts(), is(Map.of(NAME, "FAIL")));
            Path saved = repository.caseFolder(NAME).toRealPath();
            String trace = "trace "
                    + SavedRun.read(SavedRun.fileOf(saved).orElseThrow()).trace();
            assertThat(first.output(), stringContainsInOrder("server.is-fixed", trace, "had the same trace"));

            assertThat(Files.readString(saved.resolve("finding.md")), containsString("repeats exactly"));

            Files.writeString(repository.root.resolve("notes.txt"), "no node reads this");
            var again = repository.run(SimulatedCaseTest.replayArguments(saved.toString(), "--pcap"));
            assertThat(again.output(), stringContainsInOrder(trace, "has the same inputs and trace"));
            assertThat(again.exitCode(), is(1));
            assertThat(Files.exists(repository.caseFolder(NAME).resolve("data/messages.pcap")), is(true));

            Files.writeString(server, "good");
            var fixed = repository.run(SimulatedCaseTest.replayArguments(saved.toString(), "--runs", "2"));
            assertThat(fixed.output(), stringContainsInOrder("not exact", server.toString(), "0 of 2 attempts failed"));
            assertThat(fixed.output(), fixed.exitCode(), is(0));
        }
    }

    @Test
    void aGreenHuntAddsUpItsRunsAndKeepsNoneOfTheirFiles() throws Exception {
        try (var repository =
                new SyntheticRepository().with(NAME, UNTAGGED, hunt("c.check(\"run.is-checked\", 1, is(1));"))) {
            var ended = repository.run(ONE_RUN);
            assertThat(ended.output(), ended.verdicts(), is(Map.of(NAME, "PASS")));
            Path folder = repository.caseFolder(NAME);
            Map<String, Integer> evaluations = Result.read(folder.resolve("result.json")).checks().stream()
                    .collect(Collectors.toMap(Result.CheckResult::id, Result.CheckResult::evaluations));
            JsonNode figures = Json.MAPPER.readTree(folder.resolve("hunt.json").toFile());
            assertThat(
                    evaluations.get("001/round.is-checked"),
                    is(figures.path("rounds").asInt()));
            assertThat(evaluations.keySet(), hasItems("001/run.is-checked", "001/case.goes-on"));
            assertThat(figures.at("/simulation/faults").asInt(), greaterThan(0));
            assertThat(SavedFinding.filesOf("run1", folder), is(empty()));
        }
    }

    @Test
    void aSimulatedRunFindsLeaks() throws Exception {
        String body = """
            String server = "import os, signal, sys\\nkept = []\\n"
                    + "def leak(*_): kept.append(open(os.devnull)); os.mknod(f'{sys.argv[1]}/{len(kept)}.tmp')\\n"
                    + "signal.signal(signal.SIGCONT, leak)\\n"
                    + "print('up', flush=True)\\nwhile True: signal.pause()";
            hunt.Replay.on("reference").steps("expect no-leak pause 1").of(_ -> hunt.Hunt.run(c, _ -> {
                var leaking = systems.service.Service.of(c).onLoopback()
                        .command(n -> java.util.List.of("python3", "-c", server, n.folder().toString()))
                        .ready(node -> node.process().logTail().contains("up")).start();
                return hunt.SimpleTarget.of(leaking, round -> {
                    try (var writer = java.util.concurrent.Executors.newSingleThreadScheduledExecutor()) {
                        writer.scheduleAtFixedRate(() -> round.count("write", true, System.nanoTime(), true),
                                0, 5, java.util.concurrent.TimeUnit.MILLISECONDS);
                        round.applyFaults();
                    }
                    c.check("round.is-checked", 1, is(1));
                });
            })).run(c);
            """;
        try (var repository = new SyntheticRepository().with(NAME, UNTAGGED, body)) {
            var ended = repository.run("--simulate", "--no-probes", "--time-scale", "0.1");
            assertThat(ended.output(), ended.verdicts(), is(Map.of(NAME, "FAIL")));
            assertThat(ended.output(), containsString("descriptors of all nodes"));
            String log = Files.readString(repository.root.resolve("runs/latest/" + NAME + "/case.log"));
            assertThat(log, containsString("temporary files of all nodes"));
        }
    }

    @Test
    void aCheckForLeaksDoesNotDependOnTheFoldersBesideTheProject(@TempDir Path home) throws IOException {
        var user = new UserFolder(Files.createDirectory(home.resolve("project")));
        user.copy("docs/examples", "notes.yaml", "notes.py");
        Files.writeString(user.path().resolve("steps.json"), """
            {"seed": 1, "nodes": 1, "steps": ["round", "expect no-leak pause 1"]}\
            """);
        String before = traceOfTheSteps(user);
        Files.createDirectory(home.resolve("another-project"));
        assertThat(traceOfTheSteps(user), is(before));
    }

    private static String traceOfTheSteps(UserFolder user) throws IOException {
        user.run("hunt --driver notes.yaml --simulate --no-probes --schedule steps.json --runs 1 --seed 1", 0);
        return SavedRun.read(user.path().resolve("runs/latest/881_system_hunt")).trace();
    }

    @Test
    void anUnfinishedRunIsAnErrorAndIsKept() throws Exception {
        try (var repository = new SyntheticRepository().with(NAME, TAGGED, hunt("Runtime.getRuntime().halt(0);"))) {
            var ended = repository.run(ONE_RUN);
            assertThat(ended.output(), ended.verdicts(), is(Map.of(NAME, "ERROR")));
            assertThat(ended.output(), stringContainsInOrder("run1 did not finish", "replay", "run1-simulation.json"));
            assertThat(SavedRun.ordersIn(repository.caseFolder(NAME)), is(not(empty())));
        }
    }
}
