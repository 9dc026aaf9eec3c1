package simulation.threads;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** A server that can lose an update between two plain accesses, unless its argument is "locked". */
public final class Counter extends Thread {
    private static final long PAUSE_NANOS = 2_000_000;
    private static final AtomicInteger FINISHED = new AtomicInteger();
    private static int count;

    private final Object lock;

    private Counter(Object lock) {
        this.lock = lock;
    }

    public static void main(String[] arguments) {
        Object shared = new Object();
        for (int i = 0; i < 2; i++) new Counter(arguments[0].equals("locked") ? shared : new Object()).start();
        System.out.println("open");
    }

    @SuppressWarnings("StaticGuardedByInstance") // that is the planted race
    private void increment() {
        synchronized (lock) {
            count++;
        }
    }

    @Override
    public void run() {
        while (!isInterrupted()) {
            increment();
            if (FINISHED.incrementAndGet() > count) System.out.println("overdrawn");
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
