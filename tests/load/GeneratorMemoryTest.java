package load;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A pause of the garbage collector is lag, so the generator must give it little to do while it sends. */
class GeneratorMemoryTest {
    private static final int CONNECTIONS = 32;
    private static final Duration BRIEFLY = Duration.ofMillis(300);

    private static Load calls(double rate, Duration duration, Operation.Call call) {
        return Load.open("calls", 1, null)
                .connections(CONNECTIONS)
                .schedule(Schedule.of(Stage.steady(rate, duration)))
                .call("call", 1, call);
    }

    /** An unreachable object of the old generation, which only a full collection frees. */
    private static WeakReference<Object> oldGarbage() {
        var object = new Object();
        System.gc();
        return new WeakReference<>(object);
    }

    @Test
    void connectionsAllocateNoHistogramsOfTheirOwn() {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        Map<Thread, Long> allocated = new ConcurrentHashMap<>();
        Operation.Call slowCall = _ -> {
            allocated.put(Thread.currentThread(), threads.getCurrentThreadAllocatedBytes());
            Thread.sleep(20);
            return null;
        };
        calls(1000, BRIEFLY, slowCall).run();

        assertThat(allocated.size(), greaterThan(CONNECTIONS / 2));
        long medianBytes = allocated.values().stream().sorted().toList().get(allocated.size() / 2);
        long histogramBytes = new Latencies().corrected().getEstimatedFootprintInBytes();
        assertThat(medianBytes, lessThan(histogramBytes));
    }

    @Test
    void concurrentCallsAreCountedExactly() {
        var made = new AtomicLong();
        Operation.Call everyOtherFails = _ -> made.incrementAndGet() % 2 == 0 ? "refused" : null;
        Latencies counted = calls(1_000_000, BRIEFLY, everyOtherFails).run().all();

        assertThat(counted.right(), is(150_000L));
        assertThat(counted.errors(), is(Map.of("refused", 150_000L)));
    }

    @Test
    void earlierGarbageIsCollectedBeforeEachLoad() {
        for (int load = 0; load < 2; load++) {
            WeakReference<Object> garbage = oldGarbage();
            LoadResult result = calls(100, BRIEFLY, _ -> garbage.refersTo(null) ? null : "not collected")
                    .run();
            assertThat(result.all().toString(), result.all().right(), is(30L));
        }
    }

    @Test
    void aSecondLoadDoesNotPauseTheFirst() {
        calls(100, BRIEFLY, _ -> null).run(); // loading its classes later could cause a full collection
        try (var _ = calls(10, Duration.ofMinutes(1), _ -> null).start()) {
            WeakReference<Object> garbage = oldGarbage();
            calls(100, BRIEFLY, _ -> null).start().close();
            assertThat("collected", garbage.refersTo(null), is(false));
        }
    }
}
