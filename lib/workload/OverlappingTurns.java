package workload;

import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import search.Dice;

/** The turns of a client that does not wait long for an answer. Late answers are still recorded. */
final class OverlappingTurns<C> {
    private static final int MAX_PENDING = 32;
    private static final int MIN_WAIT_MS = 60;
    private static final int IN_FLIGHT = 4;
    private static final int BURST = 12;
    private static final int RESTS_PER_BURST = 7;
    private static final int RESTS_IF_SPARSE = 3;
    private static final int BACKOFF_MS = 8;

    private final RunningGroup<C> group;
    private final int number;
    private final Dice dice;
    private final Set<Integer> writable;
    private final long waitMs;
    private final Semaphore permits = new Semaphore(MAX_PENDING);
    private volatile long failureMs;
    private long lastWriteNanos;

    private enum Reply {
        SERVED,
        FAILED,
        LATE
    }

    OverlappingTurns(RunningGroup<C> group, int number, Dice dice) {
        this.group = group;
        this.number = number;
        this.dice = dice;
        writable = group.runner.writableNodes;
        waitMs = Math.max(MIN_WAIT_MS, group.runner.control.failoverTime().toMillis() / 6);
    }

    /** Returns the mean rest before the next turns. The cluster's rate is the same whether one node serves or all. */
    int take(int restMs) throws InterruptedException {
        if (group.spec.role == ClientGroup.Role.WRITER) return write(group.spec.rhythm.orElseThrow(), restMs);
        return begin(1) == Reply.SERVED ? restMs * servingNodes() : backoffMs();
    }

    private int servingNodes() {
        return Math.max(1, writable.size());
    }

    private int write(Rhythm rhythm, int restMs) throws InterruptedException {
        if (rhythm == Rhythm.SPARSE && pending() > 0 && !isOverdue()) return BACKOFF_MS;
        lastWriteNanos = System.nanoTime();
        int node = group.nodeOf(number);
        int turns = switch (rhythm) {
            case STEADY -> Math.ceilDiv(IN_FLIGHT, servingNodes());
            case BURSTS -> BURST;
            case SPARSE -> 1;
        };
        Reply reply = begin(writable.contains(node) ? turns : 1);
        if (reply == Reply.SERVED) {
            writable.add(node);
            return restMs
                    * servingNodes()
                    * switch (rhythm) {
                        case STEADY -> 1;
                        case BURSTS -> RESTS_PER_BURST;
                        case SPARSE -> RESTS_IF_SPARSE;
                    };
        }
        if (!writable.remove(node) || reply != Reply.LATE || rhythm == Rhythm.SPARSE) return backoffMs();
        begin(BURST); // a leader that has just been cut off piles up entries that it cannot commit
        return 0;
    }

    /** Writes that were forwarded to a dead leader must not hide its successor until they time out. */
    private boolean isOverdue() {
        return writable.isEmpty()
                && System.nanoTime() - lastWriteNanos
                        > group.runner.control.failoverTime().toNanos();
    }

    private int pending() {
        return MAX_PENDING - permits.availablePermits();
    }

    private Reply begin(int turns) throws InterruptedException {
        // the more are pending, the slower it sends, so that permits are left for the end of a long fault
        long limitMs = waitMs * (1 + pending() / 8);
        if (group.runner.isStopped() || !permits.tryAcquire(turns)) return Reply.FAILED;
        var ended = new CountDownLatch(turns);
        var served = new AtomicInteger();
        for (int i = 0; i < turns; i++) {
            long start = System.nanoTime();
            group.beginTurn(number, new Dice(dice.random().split()), success -> {
                if (success) served.incrementAndGet();
                else failureMs = (System.nanoTime() - start) / 1_000_000;
                permits.release();
                ended.countDown();
            });
        }
        if (!ended.await(limitMs, TimeUnit.MILLISECONDS)) return Reply.LATE;
        return served.get() == turns ? Reply.SERVED : Reply.FAILED;
    }

    /** A cheap refusal is retried soon, so that a new leader's first moments are seen. A lean round places those. */
    private int backoffMs() {
        if (group.runner.lean.isInUse()) return (int) (2 * waitMs);
        return BACKOFF_MS + (int) Math.min(waitMs, 4 * failureMs);
    }
}
