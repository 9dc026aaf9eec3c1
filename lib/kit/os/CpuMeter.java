package kit.os;

import kit.simulated.Simulator;

/** Measures the CPU time of this process and all its descendants, including those that have ended. Needs Linux. */
public final class CpuMeter {
    private final long startMs = totalMs();

    /** The time since its creation. */
    public long spentMs() {
        return Math.max(0, totalMs() - startMs);
    }

    private static long totalMs() {
        return Simulator.isInside() ? 0 : ProcessTable.cpuMs(ProcessHandle.current());
    }
}
