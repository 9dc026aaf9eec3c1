package hunt.simulated.command;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import simulation.Outcome;
import simulation.kernel.Ending;
import simulation.threads.ThreadPlan;

class SeedRunTest {
    private static final String FAILED_TEST = "--- FAIL: TestTake (0.00s)\n";

    private static SeedRun run(Ending ending, int exitCode, String output) {
        var outcome = new Outcome(ending, exitCode, "", "", Duration.ZERO, 0);
        return new SeedRun(
                null,
                ThreadPlan.drawn(1),
                outcome,
                new TestOutput(output),
                List.of(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void aHangDoesNotHideAnEarlierFailedTest() {
        assertThat(run(Ending.DEADLOCK, -1, FAILED_TEST).failures(), contains("TestTake", "deadlock"));
        assertThat(run(Ending.EXITED, 1, FAILED_TEST).failures(), contains("TestTake"));
    }

    @Test
    void aHangThatGoEndsIsAMissedTimeLimit() {
        SeedRun run = run(Ending.EXITED, 2, "panic: test timed out after 10m0s\n" + "goroutine\n".repeat(40));
        assertThat(run.failures(), contains("time limit"));
        assertThat(run.describe("time limit"), containsString("timed out after 10m0s"));
    }

    @Test
    void aFailureThatItsRepetitionLacksIsUndecided() {
        SeedRun failed = run(Ending.EXITED, 1, FAILED_TEST);
        SeedRun repeated = run(Ending.EXITED, 0, "").asRepetitionOf(failed);
        assertThat(repeated.hasPassed(), is(false));
        assertThat(repeated.gap().orElseThrow(), containsString("failed with TestTake"));
        assertThat(failed.asRepetitionOf(failed).failures(), contains("TestTake"));
    }
}
