package common.raft;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One member of a cluster. It begins without members: either it founds a cluster, or a leader adds it to one.
 *
 * @param <R> the result of a command
 */
public final class Raft<R> implements Closeable {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Settings settings;
    private final Transport transport;
    private final RaftLog log;
    private final Applier<R> applier;

    /** Null unless this member leads. */
    private Leadership<R> leadership;
    /** Null unless this member asks for votes. */
    private Election election;

    private String leader = RaftLog.NOBODY;
    private long ticks;
    private long leaderHeardTick;
    private long electionTick;
    private volatile boolean closed;

    /** Reads the member's files. @throws IOException if they are damaged */
    public Raft(Settings settings, StateMachine<R> machine, Transport transport) throws IOException {
        this.settings = settings;
        this.transport = transport;
        Disk disk = Disk.open(settings);
        log = new RaftLog(disk);
        applier = new Applier<>(this, machine, disk);
    }

    /** Applies the entries that are known to be committed, and starts the election timer. */
    public synchronized void start() {
        applyCommitted();
        electionTick = settings.timing().randomFirstElectionTicks();
        if (log.membership().voters().equals(Set.of(id()))) askForPreVotes();
        thread("timer").start(() -> {
            while (!closed) {
                LockSupport.parkNanos(settings.timing().tickNanos());
                tick();
            }
        });
    }

    /** Creates a cluster of this member alone, which it then leads. Returns false if it has belonged to one. */
    public synchronized boolean found(Member self) {
        if (log.lastIndex() > 0) return false;
        byte[] membership = Membership.ofFounder(self).encode();
        log.write(1, List.of(new Entry(log.term(), Entry.Kind.MEMBERSHIP, membership)));
        askForVotes();
        return true;
    }

    /** Returns the result of the command once it is committed and applied. @throws RaftException otherwise */
    public R propose(byte[] command, Duration limit) {
        CompletableFuture<R> result;
        synchronized (this) {
            result = leadership().propose(command);
        }
        return get(result, limit.toNanos());
    }

    /** Returns once the state machine can serve a linearizable read. @throws RaftException otherwise */
    public void confirmLeadership(Duration limit) {
        CompletableFuture<Void> confirmed;
        synchronized (this) {
            confirmed = leadership().confirm();
        }
        get(confirmed, limit.toNanos());
    }

    /** Changes the membership after any change in progress, and waits for the end. @throws RaftException otherwise */
    public void reconfigure(UnaryOperator<Membership> change, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        for (boolean begun = false; !begun; ) {
            CompletableFuture<Void> stable;
            synchronized (this) {
                begun = leadership().stable().isDone();
                if (begun) leadership.reconfigure(change.apply(log.membership()));
                stable = leadership.stable();
            }
            get(stable, deadline - System.nanoTime());
        }
    }

    private Leadership<R> leadership() {
        if (leadership == null) throw new RaftException.NotLeader();
        return leadership;
    }

    private static <T> T get(CompletableFuture<T> future, long limitNanos) {
        try {
            return future.get(limitNanos, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw (RaftException) e.getCause();
        } catch (TimeoutException e) {
            throw new RaftException.TimedOut();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RaftException.TimedOut();
        }
    }

    /** Returns whether the condition held within the limit. */
    public boolean await(Predicate<Status> condition, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.test(status())) {
            if (closed || System.nanoTime() - deadline > 0) return false;
            LockSupport.parkNanos(POLL_NANOS);
        }
        return true;
    }

    public synchronized Status status() {
        return new Status(
                role(),
                log.term(),
                Optional.ofNullable(log.membership().members().get(leader)),
                log.lastIndex(),
                applier.applied(),
                log.base(),
                log.membership(),
                leadership == null ? Map.of() : leadership.progress());
    }

    public synchronized Status.Role role() {
        if (leadership != null) return Status.Role.LEADER;
        if (election != null && !election.isPreVote()) return Status.Role.CANDIDATE;
        return log.membership().votes(id()) ? Status.Role.FOLLOWER : Status.Role.LEARNER;
    }

    private synchronized void tick() {
        if (closed) return;
        ticks++;
        if (leadership != null) {
            if (leadership.hasLostQuorum()) becomeFollower(log.term());
        } else if (ticks >= electionTick && mayStand()) askForPreVotes();
    }

    /** A member whose removal is not yet committed may be the only one that can win (§4.2.2). */
    private boolean mayStand() {
        return log.membership().votes(id()) || log.membershipAt(log.commit()).votes(id());
    }

    private void askForPreVotes() {
        hold(new Election(this, voteRequest(log.term() + 1, true), this::askForVotes));
    }

    private void askForVotes() {
        log.vote(log.term() + 1, id());
        hold(new Election(this, voteRequest(log.term(), false), this::becomeLeader));
    }

    private Request.Vote voteRequest(long term, boolean isPreVote) {
        return new Request.Vote(term, id(), log.position(log.lastIndex()), isPreVote);
    }

    private void hold(Election next) {
        becomeFollower(log.term());
        resetElectionTimer();
        election = next;
        next.start();
    }

    private void becomeLeader() {
        becomeFollower(log.term());
        leader = id();
        leadership = new Leadership<>(this);
        leadership.start();
    }

    /** Gives up an election or the leadership, and forgets the leader. @param term the current one, or a later one */
    void becomeFollower(long term) {
        if (election != null) election.end();
        if (leadership != null) {
            leadership.end();
            resetElectionTimer();
        }
        election = null;
        leadership = null;
        leader = RaftLog.NOBODY;
        if (term > log.term()) log.vote(term, RaftLog.NOBODY);
    }

    private void resetElectionTimer() {
        electionTick = ticks + settings.timing().randomElectionTicks();
    }

    /** Answers the request of another member. @throws IOException if this one is closed */
    public synchronized Reply handle(Request request) throws IOException {
        if (closed) throw new IOException("this node has stopped");
        if (request.term() < log.term()) return reply(false, 0);
        return switch (request) {
            case Request.Vote vote -> reply(grants(vote), 0);
            case Request.Append append -> {
                follow(append.leader(), append.term());
                yield append(append);
            }
            case Request.Install install -> {
                follow(install.leader(), install.term());
                applier.install(install.snapshot());
                log.sync();
                yield reply(true, install.snapshot().position().index());
            }
        };
    }

    private Reply reply(boolean accepted, long index) {
        return new Reply(log.term(), accepted, index);
    }

    private boolean grants(Request.Vote request) {
        boolean hearsLeader = !leader.equals(RaftLog.NOBODY)
                && ticks - leaderHeardTick < settings.timing().loyaltyTicks();
        if (leadership != null || hearsLeader) return false;
        boolean isUpToDate = !request.last().isBehind(log.position(log.lastIndex()));
        if (request.isPreVote()) return isUpToDate && request.term() > log.term();
        boolean isNewTerm = request.term() > log.term();
        boolean mayVote =
                isNewTerm || List.of(RaftLog.NOBODY, request.candidate()).contains(log.vote());
        if (!isUpToDate || !mayVote) {
            if (isNewTerm) becomeFollower(request.term());
            return false;
        }
        log.vote(request.term(), request.candidate());
        becomeFollower(request.term());
        resetElectionTimer();
        return true;
    }

    private void follow(String newLeader, long term) {
        becomeFollower(term);
        leader = newLeader;
        leaderHeardTick = ticks;
        resetElectionTimer();
    }

    /** Committed entries agree with every leader's, also those that only the snapshot has. */
    private boolean agrees(Position position) {
        return position.index() <= log.commit() || log.contains(position);
    }

    private Reply append(Request.Append request) {
        long previous = request.previous().index();
        if (!agrees(request.previous()))
            return reply(false, previous > log.lastIndex() ? log.lastIndex() : log.commit());
        List<Entry> entries = request.entries();
        for (int i = 0; i < entries.size(); i++) {
            if (agrees(new Position(previous + 1 + i, entries.get(i).term()))) continue;
            log.write(previous + 1 + i, entries.subList(i, entries.size()));
            break;
        }
        log.sync();
        long agreed = previous + entries.size();
        commit(Math.min(request.commit(), agreed));
        return reply(true, agreed);
    }

    void commit(long index) {
        if (index <= log.commit()) return;
        log.commit(index);
        applyCommitted();
    }

    private void applyCommitted() {
        applier.applyCommitted((index, result) -> {
            if (leadership != null) leadership.applied(index, result);
        });
    }

    /** A member cannot go on without any of its threads. */
    Thread.Builder thread(String name) {
        return Thread.ofPlatform()
                .daemon()
                .name("raft-" + name)
                .uncaughtExceptionHandler((_, failure) -> settings.onFailure().accept(failure));
    }

    String id() {
        return settings.id();
    }

    Settings settings() {
        return settings;
    }

    Transport transport() {
        return transport;
    }

    RaftLog log() {
        return log;
    }

    Snapshot latestSnapshot() throws IOException {
        return applier.latestSnapshot();
    }

    long ticks() {
        return ticks;
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        becomeFollower(log.term());
        applier.close();
        log.close();
    }
}
