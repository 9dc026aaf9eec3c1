package kit;

import java.time.Duration;

/** Is told at each poll what the waits of one thread wait for. It ends a pointless wait by throwing. */
public abstract class WaitObserver {
    private static final ScopedValue<WaitObserver> CURRENT = ScopedValue.newInstance();

    protected abstract void polled(String condition);

    protected void allows(Duration limit) {}

    protected void progressed() {}

    /** Observes the waits of this work. */
    protected final void observe(Case.Work work) throws Exception {
        ScopedValue.where(CURRENT, this).call(() -> {
            work.run();
            return null;
        });
    }

    /** A check calls this before it waits for a time that the case has chosen. */
    public static void allow(Duration limit) {
        if (CURRENT.isBound()) CURRENT.get().allows(limit);
    }

    /** A check calls this when its allowed time begins anew. It must do so only a bounded number of times. */
    public static void progress() {
        if (CURRENT.isBound()) CURRENT.get().progressed();
    }

    /** A wait calls this before each poll. */
    public static void poll(String condition) {
        if (CURRENT.isBound()) CURRENT.get().polled(condition);
    }
}
