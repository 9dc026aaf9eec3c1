import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.exception.CannotReplicateException;
import io.microraft.exception.NotLeaderException;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.report.RaftNodeReport;
import io.microraft.report.RaftTerm;
import io.microraft.statemachine.StateMachine;
import io.microraft.store.sqlite.RaftSqliteStore;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/** One member of the example store on MicroRaft. A follower does not forward requests. */
public final class MicroRaftNode extends ExampleNode {
    private static final int CHUNK_WORDS = 300;

    private final RaftNode raft;

    record Member(int id) implements RaftEndpoint, Serializable {
        @Override
        public Object getId() {
            return id;
        }
    }

    public static void main(String[] args) {
        run(() -> new MicroRaftNode(args));
    }

    private MicroRaftNode(String[] arguments) throws Exception {
        super(arguments);
        var store = RaftSqliteStore.create(
                folder.resolve("raft.db").toFile(), new DefaultRaftModelFactory(), new MicroRaftSerializer());
        var transport = new MicroRaftTransport(peers);
        RaftNode.RaftNodeBuilder builder = RaftNode.newBuilder()
                .setGroupId("store")
                .setConfig(config())
                .setStore(store)
                .setTransport(transport)
                .setStateMachine(new Machine(table))
                .setRaftNodeReportListener(MicroRaftNode::exitIfTerminated);
        store.getRestoredRaftState(true).ifPresentOrElse(builder::setRestoredState, () -> bootstrap(builder));
        raft = builder.build();
        raft.start().get();
        transport.listen(peers.get(id), raft::handle);
    }

    private void bootstrap(RaftNode.RaftNodeBuilder builder) {
        List<RaftEndpoint> members =
                peers.keySet().stream().<RaftEndpoint>map(Member::new).toList();
        builder.setLocalEndpoint(new Member(id)).setInitialGroupMembers(members);
    }

    private static RaftConfig config() {
        return RaftConfig.newBuilder()
                .setLeaderElectionTimeoutMillis(Integer.getInteger("electionMillis"))
                .setLeaderHeartbeatPeriodSecs(1)
                .setLeaderHeartbeatTimeoutSecs(2)
                .setCommitCountToTakeSnapshot(Integer.getInteger("commitsPerSnapshot"))
                .setAppendEntriesRequestBatchSize(Integer.getInteger("batchSize"))
                .setTransferSnapshotsFromFollowersEnabled(Boolean.getBoolean("snapshotsFromFollowers"))
                .build();
    }

    private static void exitIfTerminated(RaftNodeReport report) {
        if (report.getStatus() == RaftNodeStatus.TERMINATED)
            exit(new IllegalStateException("the Raft node has terminated: " + report.getReason()));
    }

    @Override
    boolean write(List<String> request) throws Exception {
        return raft.<Boolean>replicate(WordSocket.encode(request)).get().getResult();
    }

    @Override
    List<String> read(String key) throws Exception {
        return raft.<List<String>>query(key, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
                .get()
                .getResult();
    }

    @Override
    List<String> leaderAndTerm() {
        RaftTerm term = raft.getTerm();
        return term.getLeaderEndpoint() instanceof Member leader
                ? List.of(String.valueOf(leader.id()), String.valueOf(term.getTerm()))
                : List.of("", "");
    }

    @Override
    List<String> administer(List<String> request) throws Exception {
        switch (request.getFirst()) {
            case "snapshot" -> raft.takeSnapshot().get();
            case "transfer" ->
                raft.transferLeadership(new Member(Integer.parseInt(request.get(1))))
                        .get();
            default -> throw new IllegalArgumentException("unknown request " + request.getFirst());
        }
        return List.of();
    }

    @Override
    boolean hadNoEffect(Throwable error) {
        return error instanceof NotLeaderException || error instanceof CannotReplicateException;
    }

    /** An operation is an encoded write, or a key to read. */
    private record Machine(ExampleTable table) implements StateMachine {
        @Override
        public Object runOperation(long commitIndex, Object operation) {
            if (operation instanceof String key) return table.get(key);
            return table.write(commitIndex, WordSocket.decode((byte[]) operation));
        }

        @Override
        public Object getNewTermOperation() {
            return ""; // a read changes nothing
        }

        @Override
        public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
            table.snapshot().stream()
                    .gather(Gatherers.windowFixed(CHUNK_WORDS))
                    .map(WordSocket::encode)
                    .forEach(chunks);
        }

        @Override
        public void installSnapshot(long commitIndex, List<Object> chunks) {
            table.restore(chunks.stream()
                    .flatMap(chunk -> WordSocket.decode((byte[]) chunk).stream())
                    .toList());
        }
    }
}
