package ferrium;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/**
 * Keeps a leader's snapshot from breaking a follower's log. Ratis 3.3.0 discards the queued writes of the log, and
 * expects the next entry right after the snapshot. It shuts the follower down if a discarded write was needed, or if
 * the log already reaches beyond the snapshot.
 */
final class SnapshotGuard implements ServerInterceptor {
    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(5);

    /** Entries and snapshots arrive on separate streams. No entry may be appended while a snapshot is handled. */
    private final ReadWriteLock access = new ReentrantReadWriteLock();

    private volatile RaftServer server;

    /** Intercepts the requests of the server that is built with these parameters. */
    static SnapshotGuard addTo(Parameters parameters) {
        var guard = new SnapshotGuard();
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (builder, _) -> builder.intercept(guard));
        return guard;
    }

    /** Must be called before the server starts. */
    void protect(RaftServer built) {
        server = built;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                handle(message, () -> super.onMessage(message));
            }
        };
    }

    private void handle(Object message, Runnable ratis) {
        switch (message) {
            case AppendEntriesRequestProto _ -> holding(access.readLock(), ratis);
            case InstallSnapshotRequestProto request ->
                holding(access.writeLock(), () -> {
                    prepareFor(TermIndex.valueOf(request.getSnapshotChunk().getTermIndex()));
                    ratis.run();
                });
            default -> ratis.run();
        }
    }

    private static void holding(Lock lock, Runnable work) {
        lock.lock();
        try {
            work.run();
        } finally {
            lock.unlock();
        }
    }

    /**
     * A snapshot holds only committed entries, so a log that has its last entry is committed up to there. Ratis then
     * answers that the snapshot is installed already.
     */
    private void prepareFor(TermIndex snapshot) {
        try {
            RaftLog log = server.getDivision(RaftNode.GROUP).getRaftLog();
            awaitFlush(log);
            if (log.contains(snapshot)) log.updateCommitIndex(snapshot.getIndex(), snapshot.getTerm(), false);
        } catch (IOException | IllegalStateException e) {
            Log.debug("no open log for the snapshot " + snapshot + ": " + e); // Ratis refuses it
        }
    }

    private static void awaitFlush(RaftLog log) {
        long deadline = System.nanoTime() + FLUSH_LIMIT.toNanos();
        while (hasQueuedWrites(log) && System.nanoTime() < deadline) LockSupport.parkNanos(POLL.toNanos());
    }

    private static boolean hasQueuedWrites(RaftLog log) {
        TermIndex last = log.getLastEntryTermIndex();
        return last != null && log.getFlushIndex() < last.getIndex();
    }
}
