package hunt.execution;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.WaitObserver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchdogTest {
    /** The deadline of a phase is then 0.3 s. */
    private static final List<String> SHORT_DEADLINE = List.of("--time-scale", "0.001");

    @TempDir
    private Path folder;

    private Result watch(Case.Body phase) {
        return TestCase.run(folder, SHORT_DEADLINE, c -> {
            TestCase.ignoreMachineLoad(c);
            new Watchdog(c, () -> {}).watch("the end", () -> phase.run(c));
        });
    }

    @Test
    void aCheckMayWaitForLongerThanThePhase() {
        Result result = watch(c -> {
            long dueNanos = System.nanoTime() + Duration.ofSeconds(1).toNanos();
            c.checkWithin(Duration.ofMinutes(1), "it.comes", () -> System.nanoTime() - dueNanos > 0, is(true));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void theTimeOfACheckBeginsAnewWithItsProgress() {
        Result result = watch(c -> {
            WaitObserver.allow(Duration.ofMillis(500));
            for (int i = 0; i < 30; i++) {
                Thread.sleep(50);
                WaitObserver.progress();
            }
            c.check("it.holds", true, is(true));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aLoopOfChecksOverruns() {
        Result result = watch(c -> {
            for (int i = 0; i < 1000; i++) {
                c.checkWithin(Duration.ofMillis(100), "it.holds", () -> true, is(true));
                Thread.sleep(20);
            }
        });
        assertThat(result.reason(), containsString("broken off: the end has taken"));
    }
}
