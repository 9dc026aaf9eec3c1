package kit.simulated;

import java.time.Duration;

/** Jumps of virtual time, and a clock without them. Deadlines use that clock, since no server ran during a jump. */
public final class SkippedTime {
    private static volatile Skip last = new Skip(0, 0, 0);

    /** A skip is published just before it happens. The clock shows whether it has. */
    private record Skip(long earlierNanos, long beganAt, long nanos) {
        long totalAt(long now) {
            return earlierNanos + (now - beganAt >= nanos ? nanos : 0);
        }
    }

    private SkippedTime() {}

    /** Advances all clocks of the simulation at once. */
    public static synchronized void skip(Duration time) {
        long now = System.nanoTime();
        last = new Skip(last.totalAt(now), now, time.toNanos());
        Simulator.ask("clock skip " + time.toNanos());
    }

    public static Duration total() {
        return Duration.ofNanos(last.totalAt(System.nanoTime()));
    }

    /** As {@link System#nanoTime}, less all skipped time. */
    public static long nanoTime() {
        long now = System.nanoTime();
        return now - last.totalAt(now);
    }
}
