package hunt.simulated.editing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import hunt.finding.Edits;
import hunt.finding.StoryEvent;
import hunt.runs.RunLog;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import kit.simulated.Simulator;
import org.junit.jupiter.api.Test;
import simulation.Programs;
import simulation.Simulation;
import simulation.machine.SandboxSpec;

class RunEditorTest {
    private static final long AFTER_SECOND_STEP_MS = StoryTime.millis(0) + 1500;

    private RunEditor editor;
    private BooleanSupplier isTimeOver = () -> false;

    private Programs.Run run(Edits edits) {
        var spec = new SandboxSpec(List.of(
                "env",
                Simulator.NODE_VARIABLE + "=first",
                Programs.compile("edits").toString()));
        return Programs.simulate(Simulation.of(spec).seed(1).install(kernel -> {
            editor = new RunEditor(kernel);
            editor.begin(edits);
            editor.endFaultsWhen(isTimeOver);
        }));
    }

    private List<String> lines(Edits edits) {
        return run(edits).successfulOutput().lines().toList();
    }

    @Test
    void aBranchDiffersOnlyAfterItsMoment() {
        List<String> plain = lines(Edits.NONE);
        List<String> branch = lines(Edits.NONE.branching(AFTER_SECOND_STEP_MS, 2));
        assertThat(branch.subList(0, 2), is(plain.subList(0, 2)));
        assertThat(branch.get(2), is(not(plain.get(2))));
    }

    @Test
    void skippedStepsAreRefusedAndNotLogged() {
        assertThat(lines(Edits.NONE.skipping(List.of(1)).skippingFrom(3)).get(1), startsWith("+false"));
        assertThat(editor.log().steps().stream().map(RunLog.Step::number).toList(), contains(0, 2));
    }

    @Test
    void theEndOfTheTimeBecomesAnEditThatRepeatsTheRun() {
        var questions = new AtomicInteger();
        isTimeOver = () -> questions.incrementAndGet() > editor.stepsTaken() + 2;
        Programs.Run first = run(Edits.NONE);
        assertThat(first.successfulOutput(), containsString("+true+true+false+false"));

        isTimeOver = () -> false;
        assertThat(run(editor.edits()).outcome().hash(), is(first.outcome().hash()));
    }

    @Test
    void recordingKeepsTheTrace() {
        String plain = run(Edits.NONE).outcome().hash();
        var period = new Edits.Period(AFTER_SECOND_STEP_MS, AFTER_SECOND_STEP_MS + 1000);
        assertThat(run(Edits.NONE.recording(period)).outcome().hash(), is(plain));
        assertThat(
                texts(StoryEvent.Kind.MESSAGE), contains(containsString("n1 → n1, 4 bytes: vote (connection 7000)")));
        assertThat(texts(StoryEvent.Kind.THREAD), hasItem(containsString("(edits) runs")));
    }

    private List<String> texts(StoryEvent.Kind kind) {
        return editor.log().details().stream()
                .filter(it -> it.kind() == kind)
                .map(StoryEvent::text)
                .toList();
    }
}
