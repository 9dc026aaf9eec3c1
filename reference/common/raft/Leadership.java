package common.raft;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;

/** One term as the leader: it appends entries, decides when they are committed, and answers those who wait. */
final class Leadership<R> {
    private final Raft<R> raft;
    private final RaftLog log;
    private final long term;
    private final long firstIndex;
    private final Thread syncer;
    private final Map<String, Replicator> replicators = new TreeMap<>();
    private final Map<Long, CompletableFuture<R>> commandsByIndex = new HashMap<>();
    private final NavigableMap<Long, CompletableFuture<Void>> readsByRound = new TreeMap<>();
    private CompletableFuture<Void> stable = new CompletableFuture<>();
    private long syncedIndex;
    private long round;
    private volatile boolean ended;

    Leadership(Raft<R> raft) {
        this.raft = raft;
        log = raft.log();
        term = log.term();
        firstIndex = log.lastIndex() + 1;
        syncer = raft.thread("sync").unstarted(this::syncLog);
    }

    void start() {
        append(Entry.Kind.NO_OP, new byte[0]);
        matchReplicatorsToMembers();
        syncer.start();
    }

    long term() {
        return term;
    }

    /** The number of reads so far. */
    long round() {
        return round;
    }

    CompletableFuture<R> propose(byte[] command) {
        append(Entry.Kind.COMMAND, command);
        return commandsByIndex.computeIfAbsent(log.lastIndex(), _ -> new CompletableFuture<>());
    }

    /** Completes once a quorum has answered a request that was sent after this call (§6.4). */
    CompletableFuture<Void> confirm() {
        CompletableFuture<Void> read = readsByRound.computeIfAbsent(++round, _ -> new CompletableFuture<>());
        wakeReplicators();
        answerReads();
        return read;
    }

    /** Completes once this term's first entry and the membership are committed, and no change is under way. */
    CompletableFuture<Void> stable() {
        return stable;
    }

    /** Only while it is {@link #stable}. */
    void reconfigure(Membership wanted) {
        stable = new CompletableFuture<>();
        appendMembership(wanted);
    }

    private void appendMembership(Membership membership) {
        append(Entry.Kind.MEMBERSHIP, membership.at(log.lastIndex() + 1).encode());
        matchReplicatorsToMembers();
    }

    private void append(Entry.Kind kind, byte[] data) {
        log.write(log.lastIndex() + 1, List.of(new Entry(term, kind, data)));
        LockSupport.unpark(syncer);
        wakeReplicators();
    }

    private void wakeReplicators() {
        replicators.values().forEach(Replicator::wake);
    }

    private void matchReplicatorsToMembers() {
        Map<String, Member> members = log.membership().members();
        for (Replicator replicator : List.copyOf(replicators.values())) {
            Member follower = replicator.follower();
            if (!follower.equals(members.get(follower.id())))
                replicators.remove(follower.id()).stop();
        }
        for (Member member : members.values()) {
            if (member.id().equals(raft.id()) || replicators.containsKey(member.id())) continue;
            var replicator = new Replicator(raft, this, member);
            replicators.put(member.id(), replicator);
            replicator.start();
        }
    }

    /** One fsync serves all entries that were appended during the one before. */
    private void syncLog() {
        while (!ended) {
            long index;
            synchronized (raft) {
                index = log.lastIndex();
            }
            if (index == syncedIndex) {
                LockSupport.park();
                continue;
            }
            log.sync();
            synchronized (raft) {
                syncedIndex = index;
                if (!ended) advance();
            }
        }
    }

    private long reachedByQuorum(long own, ToLongFunction<Replicator> ofFollower) {
        return log.membership()
                .reachedByQuorum(id -> id.equals(raft.id()) ? own : ofFollower.applyAsLong(replicators.get(id)));
    }

    /** Acts on the progress of a follower or of the own disk. */
    void advance() {
        long replicated = reachedByQuorum(syncedIndex, Replicator::matchIndex);
        if (replicated >= firstIndex && replicated > log.commit()) {
            raft.commit(replicated);
            wakeReplicators();
        }
        answerReads();
        if (!stable.isDone()
                && log.commit() >= Math.max(firstIndex, log.membership().index())) continueChange();
    }

    private void continueChange() {
        Membership membership = log.membership();
        if (membership.isJoint()) {
            appendMembership(membership.afterChange());
            return;
        }
        stable.complete(null);
        if (!membership.votes(raft.id())) raft.becomeFollower(term);
    }

    private void answerReads() {
        if (readsByRound.isEmpty() || log.commit() < firstIndex) return;
        var confirmed = readsByRound.headMap(reachedByQuorum(round, Replicator::confirmedRound), true);
        confirmed.values().forEach(read -> read.complete(null));
        confirmed.clear();
    }

    void applied(long index, R result) {
        CompletableFuture<R> waiting = commandsByIndex.remove(index);
        if (waiting != null) waiting.complete(result);
    }

    boolean hasLostQuorum() {
        long silence = raft.ticks() - reachedByQuorum(raft.ticks(), Replicator::heardTick);
        return silence > raft.settings().timing().quorumTicks();
    }

    Map<String, Status.Progress> progress() {
        Map<String, Status.Progress> progress = new TreeMap<>();
        replicators.forEach((id, replicator) -> progress.put(id, replicator.progress()));
        return progress;
    }

    void end() {
        ended = true;
        LockSupport.unpark(syncer);
        replicators.values().forEach(Replicator::stop);
        var failure = new RaftException.NotLeader();
        commandsByIndex.values().forEach(command -> command.completeExceptionally(failure));
        readsByRound.values().forEach(read -> read.completeExceptionally(failure));
        stable.completeExceptionally(failure);
    }
}
