package simulation.time;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import simulation.kernel.Clock;
import simulation.kernel.SimProcess;
import trace.clock.ClockSetting;

/** A node's time of day. Its setting refers to the machine's time, which is that of a node without a clock fault. */
final class WallClock extends ProgramClock {
    /** A run begins at midnight, so that the times in its logs are virtual times. */
    static final long AT_START = Instant.parse("2027-01-01T00:00:00Z").getEpochSecond() * Nanos.SECOND;

    private final Clock virtual;
    private final MonotonicClock monotonic;
    private ClockSetting setting = ClockSetting.RIGHT;
    private SimProcess lastReader;
    private long lastReadAt;

    /** The time that a process was shown, and the machine's time then. */
    record Reading(int pid, long shown, long machine) {}

    WallClock(Clock virtual, MonotonicClock monotonic) {
        this.virtual = virtual;
        this.monotonic = monotonic;
    }

    @Override
    long read() {
        return setting.shows(AT_START + virtual.now());
    }

    /** The least that it advances in so much virtual time. */
    long progressIn(long nanos) {
        return nanos + setting.gainedIn(nanos);
    }

    @Override
    long deadline(long reading) {
        if (reading <= read()) return virtual.now();
        long machine = reading == Clock.NEVER ? Clock.NEVER : setting.reaches(reading);
        return machine == Clock.NEVER ? Clock.NEVER : machine - AT_START;
    }

    @Override
    ProgramClock forDurations() {
        return monotonic;
    }

    void set(ClockSetting next) {
        forgetReading();
        if (next.equals(setting)) return;
        setting = next;
        changes.wakeAll();
        List.copyOf(observers).forEach(Runnable::run);
    }

    void noteReading(SimProcess reader, long virtualTime) {
        lastReader = reader;
        lastReadAt = AT_START + virtualTime;
    }

    void forgetReading() {
        lastReader = null;
    }

    Optional<Reading> lastReading() {
        return Optional.ofNullable(lastReader).map(it -> new Reading(it.pid(), setting.shows(lastReadAt), lastReadAt));
    }
}
