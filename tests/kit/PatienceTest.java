package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

/** Bounds stretch as others slow the servers down. */
class PatienceTest {
    private static final Duration LIMIT = Duration.ofMillis(300);

    private static long waitedMs(double slowdown) {
        Patience patience = Patience.of(LIMIT, () -> slowdown);
        long start = System.nanoTime();
        while (!patience.isOver()) LockSupport.parkNanos(5_000_000);
        return (System.nanoTime() - start) / 1_000_000;
    }

    @Test void aStarvedMachineHasMoreTime() {
        assertThat(waitedMs(0.5), allOf(greaterThanOrEqualTo(300L), lessThan(590L)));
        assertThat(waitedMs(2), greaterThanOrEqualTo(595L));
        assertThat(waitedMs(100), allOf(greaterThanOrEqualTo(2390L), lessThan(6000L)));
    }

    private static long alarmedMs(Duration limit, DoubleSupplier slowdown) {
        long start = System.nanoTime();
        var rang = new CompletableFuture<Long>();
        var alarm = Patience.of(limit, slowdown).whenOver(() -> rang.complete(System.nanoTime()));
        long ms = (rang.orTimeout(1, TimeUnit.MINUTES).join() - start) / 1_000_000;
        alarm.cancel(false);
        return ms;
    }

    @Test void aSlowMomentDelaysAnAlarmOnlyByItself() {
        var looks = new AtomicInteger();
        assertThat(alarmedMs(Duration.ofSeconds(1), () -> looks.getAndIncrement() == 0 ? 8 : 1),
            allOf(greaterThan(1000L), lessThan(4000L)));
        assertThat("slow throughout", alarmedMs(LIMIT, () -> 4), greaterThanOrEqualTo(1200L));
        assertThat("over already", alarmedMs(LIMIT.negated(), () -> 1), lessThan(4000L));
    }

    @Test void aStarvedServerIsAskedLessOften() {
        long start = System.nanoTime();
        Patience.of(LIMIT, () -> 4).pause(Duration.ofMillis(100));
        assertThat((System.nanoTime() - start) / 1_000_000, greaterThanOrEqualTo(400L));
    }

    @Test void aWaitForAProcessEndsWithItOrWithTheLimit() throws Exception {
        Process process = new ProcessBuilder("sleep", "60").start();
        boolean endedBefore = Patience.ends(process, LIMIT);
        process.destroy();
        assertThat(endedBefore, is(false));
        assertThat(Patience.ends(process, Duration.ofSeconds(30)), is(true));
    }

    @Test void whereTheSystemTellsNothingTimeIsTime() { assertThat(waitedMs(-1), allOf(greaterThanOrEqualTo(300L), lessThan(590L))); }
}
