package simulation.threads;

import java.util.concurrent.locks.LockSupport;

/** A server with a check-then-act race that has no system call in its window. */
public final class Bank extends Thread {
    private static final long PAUSE_NANOS = 2_000_000;
    private static int balance = 1;

    private Bank() {}

    public static void main(String[] arguments) {
        new Bank().start();
        new Bank().start();
        System.out.println("open");
    }

    private static synchronized boolean hasFunds() {
        return balance > 0;
    }

    private static synchronized void refill() {
        balance = 1;
    }

    private static void debit() {
        synchronized (Bank.class) {
            if (--balance < 0) System.out.println("overdrawn");
        }
    }

    @Override
    public void run() {
        while (!isInterrupted()) {
            if (hasFunds()) debit();
            else refill();
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
