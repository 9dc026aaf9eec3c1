package kit.pause;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import kit.Unchecked;
import kit.simulated.SkippedTime;

/**
 * The clock of one deadline, in nanoseconds. It stands still during each pause or breakpoint that begins after it was
 * made. A deadline that is set during a pause therefore runs, and a request from the paused shell can time out.
 */
public final class DeadlineClock implements LongSupplier {
    private static final Duration HEARTBEAT = Duration.ofMillis(50);
    /** A longer gap between two heartbeats means that a debugger had suspended all threads. */
    private static final long SUSPENDED_NANOS = HEARTBEAT.multipliedBy(5).toNanos();

    private static final List<Stop> STOPS = new CopyOnWriteArrayList<>();
    private static volatile boolean isDebugged;
    private static long heartbeatNanos;

    private final int firstStop;

    /** A period in which earlier deadlines stand still. */
    public static final class Stop {
        private final long fromNanos;
        private volatile Long untilNanos;

        private Stop(long fromNanos) {
            this.fromNanos = fromNanos;
            STOPS.add(this);
        }

        public void end() {
            untilNanos = System.nanoTime();
        }

        private long nanos() {
            Long until = untilNanos;
            return (until == null ? System.nanoTime() : until) - fromNanos;
        }
    }

    public DeadlineClock() {
        if (isDebugged) heartbeat();
        firstStop = STOPS.size();
    }

    @Override
    public long getAsLong() {
        if (isDebugged) heartbeat();
        long stoppedNanos = 0;
        for (int i = firstStop; i < STOPS.size(); i++)
            stoppedNanos += STOPS.get(i).nanos();
        return SkippedTime.nanoTime() - stoppedNanos;
    }

    public static Stop stop() {
        return new Stop(System.nanoTime());
    }

    /** Whether this JVM was started for a debugger. */
    public static boolean hasDebugAgent() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));
    }

    /** Under a debugger, stops the clocks while it has suspended the JVM, or only this thread. */
    public static void stopAtBreakpointsOf(Thread thread) {
        if (!hasDebugAgent()) return;
        synchronized (DeadlineClock.class) {
            heartbeatNanos = System.nanoTime();
            isDebugged = true;
        }
        Thread.ofPlatform().daemon().name("breakpoints").start(() -> Unchecked.await(() -> watch(thread)));
    }

    private static void watch(Thread thread) throws InterruptedException {
        while (thread.getState() != Thread.State.TERMINATED) {
            if (isSuspended(thread)) {
                Stop stop = stop();
                while (isSuspended(thread)) awaitHeartbeat();
                stop.end();
            }
            awaitHeartbeat();
        }
        isDebugged = false;
    }

    private static boolean isSuspended(Thread thread) {
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        return info != null && info.isSuspended();
    }

    private static void awaitHeartbeat() throws InterruptedException {
        Thread.sleep(HEARTBEAT);
        heartbeat();
    }

    /** Each reader calls it too, because any thread may be the first to run after a breakpoint. */
    private static synchronized void heartbeat() {
        long now = System.nanoTime();
        if (now - heartbeatNanos > SUSPENDED_NANOS) new Stop(heartbeatNanos).end();
        heartbeatNanos = now;
    }
}
