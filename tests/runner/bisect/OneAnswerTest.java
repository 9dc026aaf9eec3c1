package runner.bisect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.FakeHunt;
import hunt.Replay;
import hunt.corpus.CorpusMerge;
import hunt.finding.Rate;
import hunt.finding.Recurrence.Outcome;
import hunt.finding.ReplayFlags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kit.Case;
import kit.Leftovers;
import kit.Result;
import kit.text.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import search.FaultSchedule;
import search.ScheduleStep;

/** A saved case, a replay, the corpus, a merge and a bisection give one answer about the same finding. */
@Tag("long")
class OneAnswerTest {
    private static final List<String> STEPS = List.of("round", "wait 20");

    private final FakeHunt hunt;
    private final Path corpus;
    private final Path saved;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(output, true, UTF_8);

    OneAnswerTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
        corpus = folder.resolve("corpus");
        saved = folder.resolve("saved");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "unfixed,        true,  100,  100, RECURRED",
        "fixed,          false, 100,  100, GONE",
        "rare,           false,   0,   12, UNDECIDED",
        "without a rate, false,   0,    0, UNDECIDED"
    })
    void allAgree(String name, boolean hasBug, int failures, int attempts, Outcome expected) throws IOException {
        var rate = new Rate(failures, attempts);
        find(rate);
        assertThat("a saved case", bySavedCase(rate, hasBug), is(expected));
        assertThat(
                "a replay",
                outcomeOf(run("--schedule " + saved.resolve("schedule.json"), server(hasBug))),
                is(expected));
        assertThat("the corpus", byCorpus(hasBug), is(expected));
        assertThat(
                "a merge",
                new CorpusMerge(corpus, out, out).run(List.of(corpus)),
                is(expected == Outcome.GONE ? 0 : 1));
        assertThat("a bisection", byBisection(rate, hasBug), is(expected));
    }

    private static Case.Body server(boolean hasBug) {
        return FakeHunt.checking((c, _, _) -> c.check("data.is-kept", hasBug, is(false)));
    }

    private Result run(String flags, Case.Body body) {
        Leftovers.deleteTree(hunt.file(""));
        return hunt.run(flags, body);
    }

    private Result huntWithCorpus(boolean hasBug) {
        return run("--minutes 0 --shrink-minutes 0 --corpus " + corpus, server(hasBug));
    }

    /** Leaves a finding with this rate and with short steps, in its folder and in the corpus. */
    private void find(Rate rate) throws IOException {
        huntWithCorpus(true);
        Files.move(hunt.file(""), saved);
        new FaultSchedule(1, 3, STEPS.stream().map(ScheduleStep::parse).toList())
                .write(saved.resolve("schedule.json"), List.of());
        ObjectNode recipe = Json.MAPPER.valueToTree(Map.of("rate", rate, "steps", STEPS));
        edit(
                saved.resolve("finding.json"),
                json -> json.withObjectProperty("recipe").setAll(recipe));
        try (var files =
                Files.newDirectoryStream(Leftovers.entries(corpus.resolve("v1")).getFirst(), "finding-*")) {
            edit(files.iterator().next(), json -> json.setAll(recipe));
        }
    }

    private static void edit(Path file, Consumer<ObjectNode> change) throws IOException {
        var json = (ObjectNode) Json.MAPPER.readTree(file.toFile());
        change.accept(json);
        Json.MAPPER.writeValue(file.toFile(), json);
    }

    private static Outcome outcomeOf(Result result) {
        return switch (result.verdict()) {
            case FAIL -> Outcome.RECURRED;
            case PASS -> Outcome.GONE;
            case INCONCLUSIVE -> Outcome.UNDECIDED;
            default -> throw new AssertionError(result.reason());
        };
    }

    private Outcome bySavedCase(Rate rate, boolean hasBug) {
        Replay replay = Replay.on("reference")
                .foundBy("999")
                .reproduced(rate.failures(), rate.attempts())
                .steps(STEPS.toArray(String[]::new));
        return outcomeOf(run("", replay.of(server(hasBug))));
    }

    private Outcome byCorpus(boolean hasBug) throws IOException {
        huntWithCorpus(hasBug);
        JsonNode labels = Json.MAPPER.readTree(hunt.file("hunt.json").toFile()).path("corpus");
        return switch (labels.path("999/data.is-kept").asText().replaceFirst(":.*", "")) {
            case "known" -> Outcome.RECURRED;
            case "no longer seen" -> Outcome.GONE;
            case "undecided" -> Outcome.UNDECIDED;
            default -> throw new AssertionError(labels.toString());
        };
    }

    /** By its mark for the newest version, which it tests first. */
    private Outcome byBisection(Rate rate, boolean hasBug) {
        var invocation = new Versions.Invocation(saved, "999", new ReplayFlags(List.of("--target", "store@2")));
        Bisection.Replayer replayer = (_, attempts) -> hasBug ? new Rate(1, 1) : new Rate(0, attempts);
        output.reset();
        new Bisection(new ReleaseRange(List.of("1", "2"), invocation), replayer, rate, 0.05, out).run();
        String first = output.toString(UTF_8).lines().findFirst().orElseThrow();
        if (first.contains(": bad")) return Outcome.RECURRED;
        return first.contains(": good") ? Outcome.GONE : Outcome.UNDECIDED;
    }
}
