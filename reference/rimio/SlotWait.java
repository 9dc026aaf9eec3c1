package rimio;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/**
 * Bounds how long a request of the replication protocol waits for its slot. A coordinator goes on with a quorum, so
 * nothing slows down the requests to a replica that cannot keep up, and they would fill its heap.
 */
final class SlotWait {
    private static final ScopedValue<Boolean> BOUNDED = ScopedValue.newInstance();

    private SlotWait() {}

    static <T> T bounded(Supplier<T> request) {
        return ScopedValue.where(BOUNDED, true).call(request::get);
    }

    static void bounded(Runnable request) {
        ScopedValue.where(BOUNDED, true).run(request);
    }

    /** @throws Refusal within {@code bounded}, once the coordinator no longer waits for the answer */
    static void acquire(Lock lock) {
        if (!BOUNDED.isBound()) lock.lock();
        else if (!tryAcquire(lock)) throw new Refusal(Refusal.Reason.OVERLOADED, "the slot is overloaded");
    }

    private static boolean tryAcquire(Lock lock) {
        try {
            return lock.tryLock(PeerClient.REQUEST_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
