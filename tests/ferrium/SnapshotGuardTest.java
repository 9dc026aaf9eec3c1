package ferrium;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kit.Patience;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test plays the leader of one follower, which must go on after a snapshot. Each entry sets one key to its index. */
class SnapshotGuardTest {
    private static final int TERM = 1;
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String LOG_WRITER_STARTS = "SegmentedRaftLogWorker.runWorker";

    @TempDir
    private Path data;

    private final CompletableFuture<Boolean> slowDisk = new CompletableFuture<>();
    private RaftNode follower;
    private ManagedChannel channel;

    private void start() throws IOException {
        follower = RaftNodes.start(1, data);
        follower.found(List.of());
        channel = NettyChannelBuilder.forTarget(follower.address().toString())
                .usePlaintext()
                .build();
    }

    @AfterEach
    void stop() throws IOException {
        slowDisk.complete(true);
        CodeInjectionForTesting.remove(LOG_WRITER_STARTS);
        channel.shutdownNow();
        follower.stop();
    }

    @Test
    void aLogThatReachesBeyondTheSnapshotIsKept() throws Exception {
        start();
        assertThat(append(0, 9, 0).get().getResult(), is(AppendResult.SUCCESS));
        assertThat(install(5).get().getResult(), is(InstallSnapshotResult.ALREADY_INSTALLED));
        assertGoesOnAt(10);
    }

    @Test
    void aSnapshotWaitsForQueuedWrites() throws Exception {
        CodeInjectionForTesting.put(LOG_WRITER_STARTS, (_, _, _) -> slowDisk.join());
        start();
        var _ = append(0, 9, 0);
        RaftLog log = follower.division().getRaftLog();
        assertThat(Patience.lastWhile(next -> next < 10, LIMIT, log::getNextIndex), is(10L));
        var installed = install(20);
        assertThat("the snapshot waits", Patience.lastWhile(waits -> !waits, LIMIT, this::guardAwaitsFlush), is(true));
        assertThat("all entries are still queued", log.getFlushIndex(), is(RaftLog.INVALID_LOG_INDEX));
        slowDisk.complete(true);
        assertThat(installed.get().getResult(), is(InstallSnapshotResult.SUCCESS));
        assertGoesOnAt(21);
    }

    private boolean guardAwaitsFlush() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .anyMatch(frame -> frame.getClassName().equals(SnapshotGuard.class.getName())
                        && frame.getMethodName().equals("awaitFlush"));
    }

    private void assertGoesOnAt(int index) throws Exception {
        assertThat(append(index, index, index).get().getResult(), is(AppendResult.SUCCESS));
        String value = String.valueOf(index);
        assertThat(
                Patience.lastWhile(
                        applied -> !value.equals(applied),
                        LIMIT,
                        () -> String.valueOf(follower.machine().local("key"))),
                is(value));
    }

    private RaftRpcRequestProto.Builder fromLeader() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(RaftNode.peerId(99).toByteString())
                .setReplyId(follower.server().getId().toByteString())
                .setRaftGroupId(RaftGroupIdProto.newBuilder().setId(RaftNode.GROUP.toByteString()));
    }

    private CompletableFuture<AppendEntriesReplyProto> append(int first, int last, int committed) {
        var request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(fromLeader())
                .setLeaderTerm(TERM)
                .setLeaderCommit(committed)
                .setInitializing(true); // so the follower starts no election timer
        if (first > 0) request.setPreviousLog(TermIndex.valueOf(TERM, first - 1).toProto());
        for (int index = first; index <= last; index++) {
            var command = StateMachineLogEntryProto.newBuilder()
                    .setClientId(ClientId.randomId().toByteString())
                    .setLogData(ByteString.copyFrom(
                            Command.set("key", String.valueOf(index)).encoded()));
            request.addEntries(
                    LogEntryProto.newBuilder().setTerm(TERM).setIndex(index).setStateMachineLogEntry(command));
        }
        return ask(RaftServerProtocolServiceGrpc.newStub(channel)::appendEntries, request.build());
    }

    private CompletableFuture<InstallSnapshotReplyProto> install(int index) throws NoSuchAlgorithmException {
        byte[] noPairs = new byte[Integer.BYTES];
        var file = FileChunkProto.newBuilder()
                .setFilename("sm/snapshot." + TERM + "_" + index)
                .setData(ByteString.copyFrom(noPairs))
                .setFileDigest(
                        ByteString.copyFrom(MessageDigest.getInstance("MD5").digest(noPairs)))
                .setDone(true);
        var chunk = SnapshotChunkProto.newBuilder()
                .setRequestId("snapshot")
                .setTermIndex(TermIndex.valueOf(TERM, index).toProto())
                .addFileChunks(file)
                .setDone(true);
        var request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(fromLeader())
                .setLeaderTerm(TERM)
                .setSnapshotChunk(chunk);
        return ask(RaftServerProtocolServiceGrpc.newStub(channel)::installSnapshot, request.build());
    }

    private static <Q, R> CompletableFuture<R> ask(Function<StreamObserver<R>, StreamObserver<Q>> stream, Q request) {
        var reply = new CompletableFuture<R>();
        stream.apply(new StreamObserver<>() {
                    @Override
                    public void onNext(R value) {
                        reply.complete(value);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        reply.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                })
                .onNext(request);
        return reply.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
