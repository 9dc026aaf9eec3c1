package hunt.simulated.site;

import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import simulation.kernel.SimThread;
import simulation.kernel.SwitchListener;

/** Reports each step of a run, and each virtual second. It sets no timer, which could change the run. */
final class RunProgress implements SwitchListener {
    /** Above the deadline of any phase of a round. Time also passes in a run that waits for ever. */
    static final int MAX_SECONDS_PER_STEP = 900;

    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final LongSupplier virtualNanos;
    private final IntSupplier steps;
    private final Runnable onProgress;
    private long reportedNanos;
    private int step;
    private int secondsInStep;

    RunProgress(LongSupplier virtualNanos, IntSupplier steps, Runnable onProgress) {
        this.virtualNanos = virtualNanos;
        this.steps = steps;
        this.onProgress = onProgress;
    }

    @Override
    public void stopped(SimThread thread) {
        if (steps.getAsInt() != step) {
            step = steps.getAsInt();
            secondsInStep = 0;
            report();
        } else if (virtualNanos.getAsLong() - reportedNanos >= SECOND && secondsInStep < MAX_SECONDS_PER_STEP) {
            secondsInStep++;
            report();
        }
    }

    private void report() {
        reportedNanos = virtualNanos.getAsLong();
        onProgress.run();
    }
}
