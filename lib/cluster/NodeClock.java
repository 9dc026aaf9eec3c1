package cluster;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Supplier;
import kit.Skipped;
import kit.simulated.Simulator;
import trace.clock.ClockSetting;

/**
 * The clock of a node, which all processes of it read, those that it starts later included. That of the machine stays
 * as it is.
 */
public final class NodeClock {
    private final Supplier<ClockControl> control;
    private ClockSetting setting = ClockSetting.RIGHT;
    private long furthestAheadNanos;

    /** The control is created at the first use, when the node has its machine. */
    NodeClock(Supplier<ClockControl> control) {
        this.control = Suppliers.memoize(control::get);
    }

    /**
     * Sets it, for what runs and for what will. Returns the setting until now.
     * @throws Skipped where the kernel forbids it
     */
    public synchronized ClockSetting set(ClockSetting next) {
        ClockSetting before = setting;
        setting = next;
        furthestAheadNanos = Math.max(furthestAheadNanos, next.ahead());
        control.get().set(next);
        return before;
    }

    /** Moves it by this time. Returns how far it is then ahead of the machine's, apart from any drift. */
    public synchronized Duration step(Duration time) {
        set(new ClockSetting(setting.since(), setting.ahead() + time.toNanos(), setting.gain()));
        return Duration.ofNanos(setting.ahead());
    }

    /**
     * Steps these clocks forwards to the furthest that any of them has been ahead. Returns the longest step.
     *
     * @param waited clocks that agree stay as they are if this time has already made up for their steps
     */
    public static Duration advanceToLatest(List<NodeClock> clocks, Duration waited) {
        long latest =
                clocks.stream().mapToLong(NodeClock::furthestAheadNanos).max().orElse(0);
        LongSummaryStatistics steps =
                clocks.stream().mapToLong(clock -> latest - clock.aheadNanos()).summaryStatistics();
        boolean agree = steps.getMin() >= steps.getMax();
        if (agree && steps.getMax() <= waited.toNanos()) return Duration.ZERO;
        clocks.forEach(clock -> clock.advanceTo(latest));
        return Duration.ofNanos(steps.getMax());
    }

    private synchronized long aheadNanos() {
        return setting.ahead();
    }

    private synchronized long furthestAheadNanos() {
        return furthestAheadNanos;
    }

    private synchronized void advanceTo(long aheadNanos) {
        if (setting.ahead() != aheadNanos) step(Duration.ofNanos(aheadNanos - setting.ahead()));
    }

    /** Ends the watch over the processes of a node that will not start again. */
    synchronized void discard() {
        if (!setting.equals(ClockSetting.RIGHT)) set(ClockSetting.RIGHT);
    }

    /** The reason for which this clock cannot be set, with the remedy. */
    public Optional<String> unavailable() {
        return control.get().unavailable();
    }

    /** As {@link #unavailable}, for any process of this user on this machine. */
    public static Optional<String> unavailableOnMachine() {
        return Simulator.isInside() ? Optional.empty() : PatchedClocks.unavailableOnMachine();
    }

    /** Skips the case where no clock can be set. It belongs before the start of the cluster. */
    public static void requireSupport() {
        unavailableOnMachine().ifPresent(reason -> {
            throw new Skipped(reason);
        });
    }

    /** Once it is right, processes read that of the machine as if there had been no other. */
    public synchronized void restore() {
        if (setting.equals(ClockSetting.RIGHT)) control.get().restore();
    }

    /** Whether a program that the node starts has this clock at once. */
    public boolean coversNewPrograms() {
        return control.get().coversNewPrograms();
    }

    /** From any thread, at once. */
    void nodeStarted() {
        control.get().nodeStarted();
    }

    /** The time that a process read, and whether it matches the setting. */
    public record Reading(boolean isAsSet, String text) {
        @Override
        public String toString() {
            return text;
        }
    }

    /**
     * The time that a process of the node is being told, and whether that is as the clock was set.
     * @param request that makes it ask for the time
     */
    public synchronized Reading observe(Runnable request) {
        String idle = "none of its processes asks for the time; give an idle service a ready() that sends a request";
        return control.get().sample(request).map(this::told).orElse(new Reading(false, idle));
    }

    private Reading told(ClockControl.Sample sample) {
        String told = "pid " + sample.pid() + " reads " + time(sample.shownNanos()) + " where it is "
                + time(sample.machineNanos());
        return sample.shownNanos() == setting.shows(sample.machineNanos())
                ? new Reading(true, told)
                : new Reading(false, "not as it was set: " + told);
    }

    private static Instant time(long nanos) {
        return Instant.EPOCH.plusNanos(nanos).truncatedTo(ChronoUnit.MILLIS);
    }
}
