package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import crash.record.Recorder;
import hunt.finding.Rate;
import hunt.finding.Recurrence.Outcome;
import hunt.finding.SavedFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Repository;
import kit.text.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The table of {@code bisect.OneAnswerTest}, by the commands, for a simulated finding and for a crash state. */
@Tag("long")
class BackEndsAgreeTest {
    private static final String NAME = "001_hunts";
    /** Both servers are fixed by replacing this word. */
    private static final String BUG = "no-folder-sync";

    private static final Rate ALWAYS = new Rate(100, 100);
    private static final List<Row> TABLE = List.of(
            new Row("unfixed", true, "", ALWAYS, Outcome.RECURRED),
            new Row("changed inputs", true, "# a comment", ALWAYS, Outcome.RECURRED),
            new Row("fixed", false, "", ALWAYS, Outcome.GONE),
            new Row("rare", false, "", new Rate(0, 12), Outcome.UNDECIDED),
            new Row("without a rate", false, "", Rate.UNKNOWN, Outcome.UNDECIDED));

    private record Row(String name, boolean hasBug, String addedLine, Rate rate, Outcome expected) {}

    private SyntheticRepository repository;
    private Path corpus;

    @BeforeEach
    void createRepository() throws IOException {
        assumeTrue(Recorder.unavailable().isEmpty());
        repository = new SyntheticRepository();
        corpus = repository.root.resolve("hunt-corpus");
        Files.createDirectories(repository.root.resolve("lib"));
        copy("lib/Casebook.java", "lib/Casebook.java"); // a found case names its version
    }

    @AfterEach
    void leave() {
        if (repository != null) repository.close();
    }

    @Test
    @Tag("nightly")
    void simulation() throws Exception {
        Path server = Files.writeString(repository.root.resolve("server.sh"), """
            test %s = fixed || trap 'echo lost' CONT
            echo up
            while :; do sleep 900 & wait; done
            """.formatted(BUG));
        repository.with(NAME, "//TIMEOUT 900\n//TAGS hunt", """
            hunt.Hunt.run(c, _ -> {
                var server = systems.service.Service.of(c).onLoopback()
                        .command(_ -> java.util.List.of("sh", "%s"))
                        .ready(node -> node.process().logTail().contains("up")).start();
                return hunt.SimpleTarget.of(server, round -> {
                    try (var writer = java.util.concurrent.Executors.newSingleThreadScheduledExecutor()) {
                        writer.scheduleAtFixedRate(() -> round.count("write", true, System.nanoTime(), true),
                                0, 100, java.util.concurrent.TimeUnit.MILLISECONDS);
                        round.applyFaults();
                    }
                    c.check("data.is-kept", server.node(1).process().logTail().contains("lost"), is(false));
                });
            });
            """.formatted(server));
        checkTable(server, "--simulate --no-probes --faults pause");
    }

    @Test
    void crashStates() throws Exception {
        Files.createSymbolicLink(
                repository.root.resolve("drivers"), Repository.find().root().resolve("drivers"));
        copy("lib/runner/EngineHost.py.txt", "host.py");
        Path server = copy("tests/systems/engine/states/engine.py", "engine.py");
        String python = ChildProcess.output(List.of("python3", "-c", "import sys; print(sys.executable)"));
        Files.writeString(repository.root.resolve("store.yaml"), """
            kind: engine
            command: ['%s', -S, '{here}/engine.py']
            settings: {trait: [%s]}
            """.formatted(python.strip(), BUG));
        repository.with(
                NAME, "//TIMEOUT 900\n//TAGS hunt", "hunt.Hunt.run(c, systems.engine.EmbeddedStore.forHunt(c));");
        Path source = repository.root.resolve("cases/" + NAME + ".java");
        Files.writeString(source, Files.readString(source).replace("//SYSTEM none", "//SYSTEM engine"));
        checkTable(server, "--driver store.yaml --faults crash-states --choose value-bytes=10");
    }

    private Path copy(String original, String name) throws IOException {
        return Files.copy(Repository.find().root().resolve(original), repository.root.resolve(name));
    }

    private void checkTable(Path server, String flags) throws Exception {
        String hunt = "001 --seed 7 --corpus " + corpus + " " + flags;
        assertThat("the first hunt", outcomeOf(run(hunt + " --minutes 3 --shrink-minutes 0.2")), is(Outcome.RECURRED));
        Path saved = repository.caseFolder(NAME).toRealPath();
        SavedFinding finding = SavedFinding.allIn(saved).getFirst();
        Path foundCase = saved.resolve(finding.origin().foundCase());
        Path kept = Leftovers.tree(corpus)
                .filter(file -> file.getFileName().toString().startsWith("finding-"))
                .findFirst()
                .orElseThrow();
        var keptAtFirst = (ObjectNode) Json.MAPPER.readTree(kept.toFile());
        String buggy = Files.readString(server);
        for (Row row : TABLE) {
            Files.writeString(server, buggy.replace(BUG, row.hasBug ? BUG : "fixed") + row.addedLine);
            setRate(saved.resolve("finding.json"), foundCase, row.rate);
            Json.MAPPER.writeValue(kept.toFile(), keptAtFirst.putPOJO("rate", row.rate));

            var replay = repository.run(SimulatedCaseTest.replayArguments(saved.toString()));
            assertThat(row.name + ", a replay: " + replay.output(), outcomeOf(replay), is(row.expected));
            var asCase = run(foundCase + " " + String.join(" ", finding.origin().flags()));
            assertThat(row.name + ", a saved case: " + asCase.output(), outcomeOf(asCase), is(row.expected));
            var again = run(hunt + " --minutes 0.0001 --shrink-minutes 0");
            assertThat(row.name + ", the corpus: " + again.output(), labelOf(finding), is(row.expected));
            var merge = run("merge " + corpus);
            assertThat(row.name + ", a merge", merge.exitCode(), is(row.expected == Outcome.GONE ? 0 : 1));
        }
    }

    private SyntheticRepository.Ended run(String arguments) throws Exception {
        return repository.run(arguments.split(" ", -1));
    }

    private static void setRate(Path finding, Path foundCase, Rate rate) throws IOException {
        var json = (ObjectNode) Json.MAPPER.readTree(finding.toFile());
        json.withObjectProperty("recipe").putPOJO("rate", rate);
        Json.MAPPER.writeValue(finding.toFile(), json);
        String call = "reproduced(" + rate.failures() + ", " + rate.attempts() + ")";
        Files.writeString(foundCase, Files.readString(foundCase).replaceFirst("reproduced\\(.*?\\)", call));
    }

    private static Outcome outcomeOf(SyntheticRepository.Ended ended) {
        return switch (String.join(" ", ended.verdicts().values())) {
            case "FAIL" -> Outcome.RECURRED;
            case "PASS" -> Outcome.GONE;
            case "INCONCLUSIVE" -> Outcome.UNDECIDED;
            default -> throw new AssertionError(ended.output());
        };
    }

    private Outcome labelOf(SavedFinding finding) throws IOException {
        String label = Json.MAPPER
                .readTree(repository.caseFolder(NAME).resolve("hunt.json").toFile())
                .path("corpus")
                .path(finding.title())
                .asText();
        return switch (label.replaceFirst(":.*", "")) {
            case "known" -> Outcome.RECURRED;
            case "no longer seen" -> Outcome.GONE;
            case "undecided" -> Outcome.UNDECIDED;
            default -> throw new AssertionError("the corpus says: " + label);
        };
    }
}
