package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;

/** Bounds stretch as others slow the servers down. */
class PatienceTest {
    private static final Duration LIMIT = Duration.ofMillis(300);

    /** On a fake clock that advances by a millisecond at a time. */
    private static long waitedMs(DoubleSupplier slowdown) {
        var nanos = new AtomicLong();
        var patience = new Patience(LIMIT, slowdown, nanos::get);
        while (!patience.isOver()) nanos.addAndGet(1_000_000);
        return nanos.get() / 1_000_000;
    }

    @Test
    void aStarvedMachineHasMoreTime() {
        assertThat(waitedMs(() -> 0.5), is(300L));
        assertThat(waitedMs(() -> 2), is(600L));
        assertThat(waitedMs(() -> 100), is(2400L));
    }

    private static long alarmedMs(Duration limit, DoubleSupplier slowdown) {
        long start = System.nanoTime();
        var rang = new CompletableFuture<Long>();
        var alarm = Patience.of(limit, slowdown).whenOver(() -> rang.complete(System.nanoTime()));
        long ms = (rang.orTimeout(1, TimeUnit.MINUTES).join() - start) / 1_000_000;
        alarm.cancel(false);
        return ms;
    }

    @Test
    void aSlowMomentDelaysAnAlarmOnlyByItself() {
        var looks = new AtomicInteger();
        assertThat(waitedMs(() -> looks.getAndIncrement() == 0 ? 4 : 1), is(375L));
        assertThat("slow throughout", alarmedMs(LIMIT, () -> 4), greaterThanOrEqualTo(1200L));
        var rang = new CompletableFuture<Boolean>();
        var alarm = new Patience(LIMIT.negated(), () -> 1, () -> 0).whenOver(() -> rang.complete(true));
        assertThat(
                "over already, on a stopped clock",
                rang.orTimeout(1, TimeUnit.MINUTES).join(),
                is(true));
        alarm.cancel(false);
    }

    @Test
    void aStarvedServerIsAskedLessOften() {
        long start = System.nanoTime();
        Patience.of(LIMIT, () -> 4).pause(Duration.ofMillis(100));
        assertThat((System.nanoTime() - start) / 1_000_000, greaterThanOrEqualTo(400L));
    }

    @Test
    void aWaitForAProcessEndsWithItOrWithTheLimit() throws Exception {
        Process process = new ProcessBuilder("sleep", "60").start();
        boolean endedBefore = Patience.ends(process, LIMIT);
        process.destroy();
        assertThat(endedBefore, is(false));
        assertThat(Patience.ends(process, Duration.ofSeconds(30)), is(true));
    }

    @Test
    void whereTheSystemTellsNothingTimeIsTime() {
        assertThat(waitedMs(() -> -1), is(300L));
    }
}
