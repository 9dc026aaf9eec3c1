package common.raft;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A leader's thread for one follower. It sends what the follower lacks, one request at a time, or a heartbeat. */
final class Replicator {
    /** A new commit index waits this long for an entry with which it can travel. */
    private static final long COMMIT_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final int MIN_BATCH_BYTES = 1 << 10;
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private final Raft<?> raft;
    private final Leadership<?> leadership;
    private final RaftLog log;
    private final Member follower;
    private final Thread thread;
    private long nextIndex;
    private long matchIndex;
    private long sentCommit;
    private long sentRound;
    private long confirmedRound;
    private long sentNanos = System.nanoTime();
    private long heardTick;
    private int batchBytes = MAX_BATCH_BYTES;
    private boolean reachable = true;
    private volatile boolean installing;
    private volatile boolean stopped;

    /** It begins with the last entry of the log. */
    Replicator(Raft<?> raft, Leadership<?> leadership, Member follower) {
        this.raft = raft;
        this.leadership = leadership;
        this.follower = follower;
        log = raft.log();
        nextIndex = log.lastIndex();
        heardTick = raft.ticks();
        thread = raft.thread("to-" + follower.id()).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    void wake() {
        LockSupport.unpark(thread);
    }

    void stop() {
        stopped = true;
        wake();
    }

    Member follower() {
        return follower;
    }

    long matchIndex() {
        return matchIndex;
    }

    /** The latest read round that was current when an answered request was sent. */
    long confirmedRound() {
        return confirmedRound;
    }

    /** A snapshot may travel for longer than a leader waits for its quorum. */
    long heardTick() {
        return installing ? raft.ticks() : heardTick;
    }

    Status.Progress progress() {
        return new Status.Progress(matchIndex, Duration.ofNanos((raft.ticks() - heardTick) * timing().tickNanos()));
    }

    private Timing timing() {
        return raft.settings().timing();
    }

    private void run() {
        while (!stopped) {
            long pause = nanosUntilDue();
            if (pause > 0) LockSupport.parkNanos(pause);
            else exchange();
        }
    }

    private long nanosUntilDue() {
        synchronized (raft) {
            long period;
            if (!reachable) period = 2 * timing().heartbeatNanos();
            else if (nextIndex <= log.lastIndex() || sentRound < leadership.round()) period = 0;
            else period = sentCommit < log.commit() ? COMMIT_DELAY_NANOS : timing().heartbeatNanos();
            return sentNanos + period - System.nanoTime();
        }
    }

    private void exchange() {
        Request append;
        synchronized (raft) {
            if (stopped) return;
            installing = reachable && nextIndex <= log.base().index();
            append = nextAppend();
            sentRound = leadership.round();
            sentCommit = log.commit();
            sentNanos = System.nanoTime();
        }
        try {
            received(raft.transport().send(follower, installing ? install() : append));
        } catch (IOException e) {
            reachable = false;
        }
        installing = false;
        // on a slow link, large batches would time out again and again
        boolean wasQuick = reachable && System.nanoTime() - sentNanos < timing().heartbeatNanos();
        batchBytes = Math.clamp(wasQuick ? 2L * batchBytes : batchBytes / 4, MIN_BATCH_BYTES, MAX_BATCH_BYTES);
    }

    /** A follower that did not answer the last request gets only a heartbeat. */
    private Request nextAppend() {
        long previous = Math.max(nextIndex - 1, log.base().index());
        List<Entry> entries = reachable ? log.batchAfter(previous, batchBytes) : List.of();
        return new Request.Append(leadership.term(), raft.id(), log.position(previous), log.commit(), entries);
    }

    private Request install() throws IOException {
        return new Request.Install(leadership.term(), raft.id(), raft.latestSnapshot());
    }

    private void received(Reply reply) {
        synchronized (raft) {
            if (stopped) return;
            if (reply.term() > leadership.term()) {
                raft.becomeFollower(reply.term());
                return;
            }
            reachable = true;
            heardTick = raft.ticks();
            confirmedRound = sentRound;
            nextIndex = reply.index() + 1;
            matchIndex = reply.accepted() ? reply.index() : Math.min(matchIndex, reply.index());
            leadership.advance();
        }
    }
}
