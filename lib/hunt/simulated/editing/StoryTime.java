package hunt.simulated.editing;

import hunt.finding.Edits;
import java.util.concurrent.TimeUnit;
import simulation.threads.Preemption;
import simulation.time.TimeCalls;

/** Converts between the nanoseconds of the simulator and the milliseconds since 1970 of a story. */
final class StoryTime {
    private StoryTime() {}

    static long millis(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(TimeCalls.TIME_OF_DAY_AT_START + nanos);
    }

    static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis) - TimeCalls.TIME_OF_DAY_AT_START;
    }

    static long microsWithinMilli(long nanos) {
        return TimeUnit.NANOSECONDS.toMicros(nanos - nanos(millis(nanos)));
    }

    static Edits.Period periodOf(Preemption hold) {
        return new Edits.Period(millis(hold.atNanos()), millis(hold.atNanos() + hold.nanos()));
    }
}
