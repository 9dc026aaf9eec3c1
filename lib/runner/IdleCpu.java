package runner;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/**
 * Whether the processors have had time to spare for a while. Most cases wait most of the time, for an election or
 * until a lease is over, and one more does not disturb them then. Guarded by its {@link Run}.
 */
final class IdleCpu {
    static final int LOOK_MS = 300;
    private static final int LOOKS = 4;
    /** Of all processors; what is left has to do for an election. */
    private static final double BUSY = 0.65;

    private final DoubleSupplier load;
    private final LongSupplier clockNanos;
    private long lookedNanos;
    private int calm;

    /** @param load of all processors since it was last asked for, from 0 to 1 */
    IdleCpu(DoubleSupplier load, LongSupplier clockNanos) {
        this.load = load;
        this.clockNanos = clockNanos;
        lookedNanos = clockNanos.getAsLong();
    }

    static IdleCpu ofThisMachine() {
        return new IdleCpu(
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())::getCpuLoad, System::nanoTime);
    }

    boolean isThere() {
        long now = clockNanos.getAsLong();
        if (now - lookedNanos < LOOK_MS * 1_000_000L) return calm >= LOOKS;
        lookedNanos = now;
        double busy = load.getAsDouble();
        calm = busy >= 0 && busy < BUSY ? calm + 1 : 0; // less than nothing is what a system says that does not know
        return calm >= LOOKS;
    }

    /** Somebody takes it; what that one needs shows in some seconds. */
    void taken() {
        calm = 0;
    }
}
