package load;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** One of several threads that take the next request in turn and perform it by a client of their own: for what is not plain HTTP. */
final class CallSender extends Sender {
    private static final long NAP_NANOS = 10_000_000;
    private final AtomicLong next;

    /** @param timeout how long after the end of the schedule calls that fell due may still begin */
    CallSender(Plan plan, Clock clock, Tally tally, AtomicLong next, Duration timeout) {
        super(plan, clock, tally, timeout);
        this.next = next;
    }

    @Override public void run() {
        boolean paced = plan.schedule.paced();
        long freeNanos = 0;
        long earlierGcMs = Generator.Usage.gcMsNow();
        while (!clock.isStopped()) {
            long number = next.getAndIncrement();
            if (number >= plan.schedule.requests()) return;
            long gcMs = Generator.Usage.gcMsNow();
            long now = clock.nanos();
            long dueNanos = paced ? plan.schedule.dueNanos(number) : now;
            if (dueNanos >= now) earlierGcMs = gcMs; // a pause delays each call until its backlog is gone
            awaitDue(dueNanos);
            if (clock.isStopped() || dueNanos >= clock.endNanos()) return;
            freeNanos = perform(number, dueNanos, freeNanos, earlierGcMs);
        }
    }

    /** Until then, or until it is known that the load is over before. */
    private void awaitDue(long dueNanos) {
        for (long now = clock.nanos(); now < dueNanos && dueNanos < clock.endNanos() && !clock.isStopped(); now = clock.nanos()) {
            LockSupport.parkNanos(Math.min(dueNanos - now, NAP_NANOS));
            idleNanos += clock.nanos() - now;
        }
    }

    /** Returns when the call ended. Waiting for the shared tally comes after that, so it counts as lag. */
    private long perform(long number, long dueNanos, long freeNanos, long earlierGcMs) {
        SplittableRandom random = plan.random(number);
        int operation = plan.operation(random);
        long gcAtSendMs = Generator.Usage.gcMsNow();
        long now = clock.nanos();
        if (now > clock.endNanos() + timeoutNanos) {
            tally.ended(operation, dueNanos, now, now, 0, NOT_SENT);
            return now;
        }
        tally.sent(now);
        CallOutcome outcome = CallOutcome.of(plan.operations.get(operation).call(), random);
        long done = clock.nanos();
        idleNanos += done - now; // it is the client that waits
        long gcMs = Generator.Usage.gcMsNow();
        var gc = new GcDelays.OfCall(gcMs - earlierGcMs, gcMs - gcAtSendMs);
        tally.callEnded(operation, dueNanos, now, done, now - Math.max(dueNanos, freeNanos), outcome, gc);
        return done;
    }
}
