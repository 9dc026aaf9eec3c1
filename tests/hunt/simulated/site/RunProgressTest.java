package hunt.simulated.site;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RunProgressTest {
    private long nanos;
    private int steps;
    private int reports;
    private final RunProgress progress = new RunProgress(() -> nanos, () -> steps, () -> reports++);

    private void pass(int times, Duration time) {
        for (int i = 0; i < times; i++) {
            nanos += time.toNanos();
            progress.stopped(null);
        }
    }

    @Test
    void eachVirtualSecondIsProgress() {
        pass(2999, Duration.ofMillis(1));
        assertThat(reports, is(2));
    }

    @Test
    void anEndlessWaitIsNoProgressUntilTheNextStep() {
        pass(2 * RunProgress.MAX_SECONDS_PER_STEP, Duration.ofSeconds(1));
        assertThat(reports, is(RunProgress.MAX_SECONDS_PER_STEP));

        steps++;
        pass(1, Duration.ZERO);
        pass(1, Duration.ofHours(1));
        assertThat(reports, is(RunProgress.MAX_SECONDS_PER_STEP + 2));
    }
}
