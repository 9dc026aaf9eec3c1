package kit;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import kit.pause.DeadlineClock;
import kit.simulated.Simulator;
import org.apache.commons.lang3.function.FailableSupplier;

/**
 * A wait with a limit. On a starved machine its time passes slower, as it does for the server that is waited for: by as
 * much as other programs slow it down ({@link Processors}), up to eight times.
 */
public final class Patience {
    static final int MOST = 8;
    private static final long LOOK_NANOS = 100_000_000;
    private static final int SHORTEST_PAUSE_MS = 10;
    private static final int LONGEST_PAUSE_MS = 50;
    private static final Duration RETRY_PAUSE = Duration.ofMillis(100);
    private static final double VIRTUAL_PAUSE_SHARE = 0.01;
    private static final ScheduledThreadPoolExecutor ALARMS = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("alarms").factory());
    /** A heartbeat that was lost before a wait can explain a shorter outage. */
    private static final long MIN_STALL_NANOS = Duration.ofSeconds(8).toNanos();

    private final long grantedBefore = Processors.grantedNanos();
    private final long limit;
    private final DoubleSupplier slowdown;
    private final LongSupplier clockNanos;
    private long looked;
    private double passed;
    private double pace;

    Patience(Duration limit, DoubleSupplier slowdown, LongSupplier clockNanos) {
        this.clockNanos = clockNanos;
        looked = clockNanos.getAsLong();
        this.limit = limit.toNanos();
        this.slowdown = slowdown;
        pace = pace();
    }

    public static Patience of(Duration limit) {
        return of(limit, Processors::slowdown);
    }

    /** @param slowdown how many times slower than alone the servers are */
    static Patience of(Duration limit, DoubleSupplier slowdown) {
        return new Patience(limit, slowdown, new DeadlineClock());
    }

    /** The longest that a wait with this limit can take. */
    public static Duration longest(Duration limit) {
        return limit.multipliedBy(MOST);
    }

    private double pace() {
        return 1 / Math.clamp(slowdown.getAsDouble(), 1, MOST);
    }

    /** To be asked again and again. */
    public synchronized boolean isOver() {
        long now = clockNanos.getAsLong();
        if (passed + (now - looked) * pace >= limit) return true;
        if (now - looked >= LOOK_NANOS) {
            passed += (now - looked) * pace;
            looked = now;
            pace = pace();
        }
        return false;
    }

    /** Whether all processes had so much CPU time during this wait that starvation cannot explain a timeout. */
    public boolean hadCpuTime() {
        return Processors.grantedNanos() - grantedBefore >= Math.max(limit / 2, MIN_STALL_NANOS);
    }

    /** Ends a blocking call: runs the action when the time is over, and again until the result is cancelled. */
    public Future<?> whenOver(Runnable act) {
        long period = Math.max(0, limit) / Math.max(1, limit / LOOK_NANOS) + 1; // so that a look falls on the end
        return ALARMS.scheduleWithFixedDelay(
                () -> {
                    if (isOver()) act.run();
                },
                period,
                period,
                TimeUnit.NANOSECONDS);
    }

    /** Sleeps between two questions, longer on a starved machine: answers take time from a server that has little. */
    public void pause(Duration time) {
        long pauseMs = Math.max((long) (time.toMillis() / pace), Simulator.isInside() ? virtualPauseMs() : 0);
        Unchecked.run(() -> Thread.sleep(pauseMs));
    }

    /** Repeats a request that throws, until the time is over. Then it throws the last failure. */
    public <T, E extends Exception> T retry(FailableSupplier<T, E> request) throws E {
        while (true) {
            try {
                return request.get();
            } catch (Exception e) {
                if (isOver()) throw e;
                pause(RETRY_PAUSE);
            }
        }
    }

    /** Virtual time costs only its polls, so these are rare in the middle of a long wait. */
    private synchronized long virtualPauseMs() {
        return TimeUnit.NANOSECONDS.toMillis((long) (Math.min(passed, limit - passed) * VIRTUAL_PAUSE_SHARE));
    }

    /** Waits for the end of a process. Returns false if the time is over first. */
    public static boolean ends(Process process, Duration limit) throws InterruptedException {
        var patience = of(limit);
        while (!process.waitFor(Duration.ofMillis(LONGEST_PAUSE_MS))) if (patience.isOver()) return false;
        return true;
    }

    /** Asks while the answer says to go on and the time is not over. Returns the last answer. */
    public static <T> T lastWhile(Predicate<T> goOn, Duration limit, Supplier<T> actual) {
        return lastWhile(goOn, of(limit)::isOver, actual);
    }

    /** The same until something else says that the time is over. */
    public static <T> T lastWhile(Predicate<T> goOn, BooleanSupplier isOver, Supplier<T> actual) {
        T last = actual.get();
        for (int look = 1; goOn.test(last) && !isOver.getAsBoolean(); look++) {
            long pauseMs = Math.min(look * SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS);
            Unchecked.run(() -> Thread.sleep(pauseMs));
            last = actual.get();
        }
        return last;
    }
}
