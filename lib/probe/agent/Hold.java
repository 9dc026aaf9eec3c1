package probe.agent;

import java.nio.ByteBuffer;
import java.util.concurrent.locks.LockSupport;

/** Keeps a thread at a breakpoint until that is released, and leaves its interrupt flag alone. */
final class Hold implements Runnable {
    private static final long POLL_NANOS = 500_000;
    private static final long MAX_POLL_NANOS = 5_000_000;

    private final ByteBuffer control;
    private final int generation;
    private volatile boolean isLocked;

    Hold(ByteBuffer control, int generation) {
        this.control = control;
        this.generation = generation;
    }

    void await() {
        for (long nanos = POLL_NANOS; !isReleased(); nanos += POLL_NANOS) {
            if (Thread.currentThread().isInterrupted()) awaitMonitor();
            else LockSupport.parkNanos(Math.min(nanos, MAX_POLL_NANOS));
        }
        LockSupport.unpark(Thread.currentThread()); // the wait may have consumed a permit of the server's
    }

    private boolean isReleased() {
        return control.getInt(SharedFiles.GENERATION) != generation;
    }

    /** An interrupted thread does not park, and a spin would end a simulation. Only a monitor still blocks it. */
    @SuppressWarnings("ThreadPriorityCheck") // it cannot sleep while the owner starts
    private void awaitMonitor() {
        Thread owner = new Thread(this, "casebook-hold");
        owner.setDaemon(true);
        owner.start();
        while (!isLocked) Thread.yield();
        synchronized (this) {
            isLocked = false;
        }
    }

    /** Owns the monitor until the release. The server may interrupt this thread with its whole group. */
    @Override
    public synchronized void run() {
        isLocked = true;
        while (!isReleased()) if (!Thread.interrupted()) LockSupport.parkNanos(MAX_POLL_NANOS);
    }
}
