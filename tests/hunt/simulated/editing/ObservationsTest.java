package hunt.simulated.editing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;

import com.fasterxml.jackson.databind.DeserializationFeature;
import hunt.finding.Edits;
import hunt.runs.RunLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kit.simulated.Simulator;
import kit.text.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import simulation.Programs;
import simulation.Simulation;

class ObservationsTest {
    private static final Edits OBSERVING = Edits.NONE.observingUntil(StoryTime.millis(0) + 1000);

    private RunEditor editor;

    private Programs.Run run(Edits edits, String... arguments) {
        return runProgram("observed", edits, arguments);
    }

    private Programs.Run runProgram(String name, Edits edits, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "env", Simulator.NODE_VARIABLE + "=a", Programs.compile(name).toString()));
        command.addAll(List.of(arguments));
        return Programs.simulate(Simulation.of(command).seed(1).install(kernel -> {
            editor = new RunEditor(kernel);
            editor.begin(edits);
        }));
    }

    private RunLog.Observations observed() {
        return editor.log().observed();
    }

    @Test
    void lostChangesHaveTheirCallersAndDoNotChangeTheRun() {
        Programs.Run plain = run(Edits.NONE);
        assertThat(run(OBSERVING), is(plain));
        assertThat(
                observed().lostChanges().stream()
                        .map(it -> it.call() + ": " + it.kind())
                        .toList(),
                containsInAnyOrder(
                        "write: data of log-# in append < commit < main",
                        "write: data of log-# in append < main",
                        "rename: name current in main"));
        assertThat(observed().crash(), is(empty()));
    }

    /** No message follows the last append, so no sync could have kept it. */
    @ParameterizedTest
    @CsvSource({
        "other, 'log 1, current -1'",
        "name current, 'log 1, current 1'",
        "data of log-#, 'log 2, current 1'",
        "data of log-# in append < commit < main, 'log 2, current 1'",
        "data of log-# in append < main, 'log 1, current -1'"
    })
    void anAddedSyncKeepsWhatWasChangedBeforeAMessage(String kind, String left) {
        assertThat(run(Edits.NONE.syncing(List.of(kind))).successfulOutput().strip(), is(left));
    }

    @ParameterizedTest
    @CsvSource({"exits, 1", "spins, 0", "killed, 0"})
    void noSyncIsAddedForAWriterThatCouldNotHaveMadeIt(String fate, String size) {
        Edits syncing = Edits.NONE.syncing(List.of("data of log"));
        assertThat(
                runProgram("interrupted_writer", syncing, fate)
                        .successfulOutput()
                        .strip(),
                is(size));
    }

    @Test
    void aWaitAndACrashHaveTheirSourceLines() {
        run(OBSERVING, "crash");
        assertThat(
                observed().waits(),
                hasItem(stringContainsInOrder("a: a thread waits in", "crash (observed.c:33) < main (observed.c:38)")));
        assertThat(
                observed().crash().subList(0, 3),
                contains(
                        startsWith("a got SIGSEGV"),
                        is("  at crash (observed.c:34)"),
                        is("  at main (observed.c:38)")));
    }

    @Test
    void theEditsOfAnEarlierReleaseOpen() throws IOException {
        String saved = """
            {"branches": [], "skippedSteps": [3], "stepLimit": 2147483647, "droppedPreemptions": [], "recorded": []}
            """;
        Edits edits = Json.MAPPER
                .readerFor(Edits.class)
                .with(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
                .readValue(saved);
        assertThat(edits, is(Edits.NONE.skipping(List.of(3))));
    }
}
