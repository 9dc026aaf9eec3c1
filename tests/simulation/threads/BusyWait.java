package simulation.threads;

/** Waits for another thread without a system call, as the consumer of a lock-free queue does. */
public final class BusyWait extends Thread {
    private static final long DELAY_MILLIS = 20;
    /** The output tells where in its loop the thread was stopped. */
    private static final int SLOTS = 16;

    private static volatile boolean isPublished;

    private BusyWait() {}

    public static void main(String[] arguments) throws InterruptedException {
        new BusyWait().start();
        Thread.sleep(DELAY_MILLIS);
        isPublished = true;
    }

    @Override
    public void run() {
        int slot = 0;
        while (!isPublished) slot = (slot + 1) % SLOTS;
        System.out.println("consumed at slot " + slot);
    }
}
