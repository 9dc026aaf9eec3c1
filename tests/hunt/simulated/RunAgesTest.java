package hunt.simulated;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RunAgesTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final AtomicLong nowMs = new AtomicLong();
    private final RunAges ages = new RunAges(nowMs::get);

    private Optional<String> stalledAfter(String run, int seconds) {
        return ages.measure(run, () -> {
            nowMs.addAndGet(seconds * 1000L);
            return ages.stalled(LIMIT);
        });
    }

    @Test
    void aRunHasStalledIfItIsSlowAndOutlastsAllEndedOnes() {
        assertThat(stalledAfter("run1", 10), is(Optional.empty()));
        assertThat(stalledAfter("run2", 30), is(Optional.of("run2 has taken 30 s")));
        assertThat(stalledAfter("run3", 25), is(Optional.empty()));
        assertThat(ages.stalled(LIMIT), is(Optional.empty()));
    }
}
