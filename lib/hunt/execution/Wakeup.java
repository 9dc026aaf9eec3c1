package hunt.execution;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import kit.Unchecked;

/** Wakes the thread that takes the steps, when the condition of its wait may have changed. */
final class Wakeup {
    private final Semaphore signals = new Semaphore(0);

    void signal() {
        signals.release();
    }

    /** Returns at once if a signal has come since the last wait. */
    void await(long limitNanos) {
        if (Unchecked.get(() -> signals.tryAcquire(limitNanos, TimeUnit.NANOSECONDS))) signals.drainPermits();
    }
}
