package cluster;

import java.util.Optional;
import trace.clock.ClockSetting;

/** The mechanism behind a {@link NodeClock}. Internal. */
public interface ClockControl {
    /** The time of day that a process has read, and the right one at that moment. */
    record Sample(long pid, long shownNanos, long machineNanos) {}

    /** The reason for which {@link #set} would not work, with the remedy. */
    default Optional<String> unavailable() {
        return Optional.empty();
    }

    /** Holds for the node's running and later processes. */
    void set(ClockSetting setting);

    /** Starts the request, and waits a moment for a process of the node to read the time. */
    Optional<Sample> sample(Runnable request);

    /** Whether a program has the node's clock from its first instruction on. */
    boolean coversNewPrograms();

    /** Removes the mechanism from the processes, once the clock is right. */
    default void restore() {}

    /** Must not block. */
    default void nodeStarted() {}
}
