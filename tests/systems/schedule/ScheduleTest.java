package systems.schedule;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kit.Repository;
import kit.UsageError;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import search.FaultSchedule;

class ScheduleTest {
    @TempDir Path folder;

    @Property void theSameSeedGivesTheSameSchedule(@ForAll long seed, @ForAll Alphabet alphabet) {
        Schedule first = Schedule.drawn(seed, alphabet, 7);
        assertThat(Schedule.drawn(seed, alphabet, 7).toString(), is(first.toString()));
        assertThat(Schedule.drawn(seed, alphabet, 7).stored().hash(), is(first.stored().hash()));
    }

    /** On any machine, and for as long as a seed that somebody noted should mean anything. */
    @Test void aSeedMeansThisSchedule() {
        assertThat(Schedule.drawn(1, Alphabet.NODES, 5), hasToString("seed 1, hash 61d3d4549d7b, 5 nodes: kill 1"));
        assertThat(Schedule.drawn(1, Alphabet.NODES_AND_LINKS, 7), hasToString("seed 1, hash 3c5441a53ac2, 3 nodes: wait 544, kill 1, restart 1, wait 1016, wait 859, latency 1 126, kill 3, heal, latency 2 139, cut 3, kill 2, restart 2"));
        assertThat(Schedule.drawn(3, Alphabet.SEED, 7), hasToString("seed 3, hash f4ce465a1324, 6 nodes: nothing happens"));
    }

    @Property void itStaysWithinItsLimits(@ForAll long seed, @ForAll @IntRange(min = 3, max = 7) int maxNodes) {
        Schedule nodes = Schedule.drawn(seed, Alphabet.NODES, maxNodes);
        assertThat(nodes.nodes(), is(both(greaterThanOrEqualTo(3)).and(lessThanOrEqualTo(maxNodes))));
        assertThat(nodes.steps().size(), lessThanOrEqualTo(5));
        assertThat(Schedule.drawn(seed, Alphabet.NODES_AND_LINKS, maxNodes).steps().size(), is(both(greaterThanOrEqualTo(3)).and(lessThanOrEqualTo(12))));
        assertThat(Schedule.drawn(seed, Alphabet.SEED, maxNodes).steps().stream().filter(s -> s instanceof Step.OfNode).count(), lessThanOrEqualTo(2L));
    }

    @Test void everyKindOfStepIsDrawn() {
        var drawn = Stream.of(Alphabet.NODES_AND_LINKS, Alphabet.NODES_CUTS_AND_MEMBERS)
            .flatMap(alphabet -> LongStream.range(0, 50).mapToObj(seed -> Schedule.drawn(seed, alphabet, 7)))
            .flatMap(schedule -> schedule.steps().stream())
            .<Object>map(step -> step instanceof Step.OfNode it ? it.change() : step.getClass()).distinct().toList();
        var others = Stream.of(Step.class.getPermittedSubclasses())
            .filter(kind -> kind != Step.Ask.class && kind != Step.OfNode.class);
        assertThat(drawn, containsInAnyOrder(Stream.concat(others, Stream.of(Step.Change.values())).toArray()));
    }

    @Test void theOneOfTheDocumentIsTaken() throws Exception {
        var shown = Pattern.compile("`(\\{\"nodes\".*})`").matcher(Files.readString(Repository.find().root().resolve("docs/reference/runner.md")));
        assertThat(shown.find(), is(true));
        assertThat(Schedule.of(FaultSchedule.read(Files.writeString(folder.resolve("s.json"), shown.group(1)))).steps(), hasSize(greaterThan(5)));
    }

    @Test void aStepThatDoesNothingIsNamed() {
        List<Step> steps = Stream.of("cut 1", "kill 2", "cut-one-way 3 1", "heal").map(Step::parse).toList();
        var refused = assertThrows(UsageError.class, () -> new Schedule(0, 3, steps));
        assertThat(refused.getMessage(), startsWith("'cut-one-way 3 1' has no effect"));
    }

    @Test void aStepThatDoesNothingIsRefused() {
        for (String words : List.of("restart 1", "kill 4", "heal", "kill 2,kill 2", "cut 1 2 3")) {
            List<Step> steps = Stream.of(words.split(",")).map(Step::parse).toList();
            assertThrows(UsageError.class, () -> new Schedule(0, 3, steps));
        }
    }

    @Property void aFileHasAllOfIt(@ForAll long seed) throws Exception {
        Path file = Files.createTempFile("schedule", ".json");
        try {
            Schedule s = Schedule.drawn(seed, Alphabet.NODES_CUTS_AND_MEMBERS, 7);
            s.stored().write(file, List.of(0L, 10L));
            assertThat(Schedule.of(FaultSchedule.read(file)), is(s));
        } finally {
            Files.delete(file);
        }
    }

    /** Else a run in which nothing happens would pass. */
    @Test void aFileWhoseStepsAreNotReadIsRefusedByKeyAndLine() throws Exception {
        Map<String, String> wrong = Map.of("{\"nodes\": 3,\n\"step\": [\"kill 2\"]}", "line 2: step is an unknown key", "{\"nodes\": 3, \"steps\": \"kill 2\"}", "line 1: steps is a text, expected a list",
            "{\"nodes\": 3, \"steps\": []}", "line 1: steps has no steps", "{\"nodes\": 3}", "has no steps", "{\"nodes\": \"three\", \"steps\": [\"kill 2\"]}", "line 1: nodes is 'three', expected a whole number");
        for (var entry : wrong.entrySet()) {
            Path file = Files.writeString(folder.resolve("s.json"), entry.getKey());
            assertThat(assertThrows(UsageError.class, () -> Schedule.of(FaultSchedule.read(file))).getMessage(), containsString(entry.getValue()));
        }
    }

    /** A run may fail in which nothing happens; its file says so by the hash of that. */
    @Test void aFileOfARunWithoutStepsOpens() throws Exception {
        Path file = Files.writeString(folder.resolve("s.json"), "{\"seed\": 3, \"nodes\": 6, \"hash\": \"f4ce465a1324\"}");
        assertThat(Schedule.of(FaultSchedule.read(file)), is(Schedule.drawn(3, Alphabet.SEED, 7)));
    }

    @Test void aFileThatIsNoneIsRefused() throws Exception {
        Path file = folder.resolve("s.json");
        assertThrows(UsageError.class, () -> Schedule.of(FaultSchedule.read(file)));
        for (String text : List.of("no json", "{}", "{\"nodes\": 3, \"steps\": [\"destroy 1\"]}", "{\"nodes\": 3, \"steps\": [\"kill x\"]}", "{\"nodes\": 3, \"steps\": [\"cut\"]}", "{\"nodes\": 3, \"steps\": [\"cut 1 1\"]}")) {
            Files.writeString(file, text);
            assertThrows(UsageError.class, () -> Schedule.of(FaultSchedule.read(file)), text);
        }
    }
}
