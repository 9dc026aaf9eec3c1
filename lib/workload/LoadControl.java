package workload;

import java.time.Duration;

/** Steers the clients from outside. A hunt's round is one; the defaults are those of a fixed case. */
public interface LoadControl {
    LoadControl STEADY = new LoadControl() {};

    default LoadShape load() {
        return LoadShape.LIGHT;
    }

    /** Whether writers are held back. */
    default boolean isIdle() {
        return false;
    }

    /** Whether all clients are held back. */
    default boolean isSilent() {
        return false;
    }

    /** Whether the last faults are being undone. The load is light then, so that no deadline is missed by overload. */
    default boolean isHealing() {
        return false;
    }

    /** Whether a starting node needs the CPU more than the clients do. */
    default boolean awaitsSlowStart() {
        return false;
    }

    default Duration failoverTime() {
        return Duration.ofSeconds(1);
    }

    /** Counts an operation that has just ended. */
    default void count(String operation, boolean write, long callNanos, boolean success) {}

    /** Called when the clients cannot continue. */
    default void skipRemainingSteps() {}
}
