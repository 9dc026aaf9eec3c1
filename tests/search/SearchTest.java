package search;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import kit.Case;
import kit.Inconclusive;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.schedule.Alphabet;
import systems.schedule.RandomRuns;

class SearchTest {
    private static final ScheduleStep FIRST = ScheduleStep.of("kill", 1);
    private static final ScheduleStep SECOND = ScheduleStep.of("kill", 2);
    private static final FaultSchedule BOTH = new FaultSchedule(1, 3, List.of(FIRST, SECOND));

    @TempDir
    private Path folder;

    private Result search(BiConsumer<Case, List<ScheduleStep>> body) {
        return TestCase.run(
                folder,
                c -> new Search(c, schedule -> schedule, c.options().limit(c.header()))
                        .run(
                                "run",
                                new Trial("run", BOTH),
                                trial -> body.accept(c, trial.schedule().steps())));
    }

    private List<ScheduleStep> stored(String name) {
        return FaultSchedule.read(folder.resolve("999_test").resolve(name)).steps();
    }

    @Test
    void aFailedAssertionIsShrunk() {
        Result result = search((_, steps) -> assertThat(steps, not(hasItem(SECOND))));
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
        assertThat(stored("schedule.json"), contains(SECOND));
    }

    @Test
    void anotherFailureDuringShrinkingIsReported() {
        Result result = search((c, steps) -> {
            c.check("both.are-survived", steps, not(BOTH.steps()));
            c.check("first.is-survived", steps, not(List.of(FIRST)));
        });
        assertThat(
                result.checksWith(Verdict.FAIL).stream()
                        .map(Result.CheckResult::id)
                        .toList(),
                contains("999/both.are-survived", "999/first.is-survived"));
        assertThat(stored("schedule-smaller1.json"), contains(FIRST));
    }

    @Test
    void anUndecidedRunKeepsItsSchedule() {
        Result result = search((_, _) -> {
            throw new Inconclusive("no witness");
        });
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(stored("schedule.json"), is(BOTH.steps()));
    }

    @Test
    void aScheduleThatWasNotAppliedIsNoPass() {
        Result result =
                TestCase.run(folder, List.of("--seed", "1"), c -> new RandomRuns(c, Alphabet.NODES, 1).each(_ -> {}));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("took no step"));
    }
}
