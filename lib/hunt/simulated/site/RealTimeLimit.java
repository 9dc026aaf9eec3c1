package hunt.simulated.site;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import kit.Patience;

/** Cancels the current simulation when its real time is over, or at Ctrl-C. */
public final class RealTimeLimit {
    private final Duration limit;
    private Runnable cancel = () -> {};
    private Optional<Future<?>> alarm = Optional.empty();
    private volatile boolean interrupted;
    private boolean hasSeenProgress;

    public RealTimeLimit(Duration limit) {
        this.limit = limit;
    }

    synchronized void watch(Runnable cancelRun) {
        cancel = cancelRun;
        restart();
    }

    /** Cancels only at Ctrl-C. */
    public synchronized void watchWithoutLimit(Runnable cancelRun) {
        watch(cancelRun);
        suspend();
    }

    /** Grants the whole time again. */
    synchronized void restart() {
        suspend();
        if (interrupted) cancel.run();
        else alarm = Optional.of(Patience.of(limit).whenOver(cancel));
    }

    /** The time counts from now on. */
    synchronized void noteProgress() {
        hasSeenProgress = true;
        restart();
    }

    synchronized void suspend() {
        alarm.ifPresent(pending -> pending.cancel(false));
    }

    public synchronized void interrupt() {
        interrupted = true;
        cancel.run();
    }

    public boolean isInterrupted() {
        return interrupted;
    }

    synchronized String describe() {
        return limit.toSeconds() + " s of real time" + (hasSeenProgress ? " without progress" : "");
    }
}
