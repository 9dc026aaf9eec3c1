import com.alipay.remoting.rpc.RpcServer;
import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One member of the example store on SOFAJRaft. A follower serves reads, but does not forward writes. */
public final class SofaJRaftNode extends ExampleNode {
    /** The library's default timeout. Its own timer for that cannot be shared. */
    private static final int READ_SECONDS = 2;

    private static final int NO_TIMER = -1;

    private final Node raft;

    public static void main(String[] args) {
        run(() -> new SofaJRaftNode(args));
    }

    private SofaJRaftNode(String[] arguments) {
        super(arguments);
        PeerId self = peer(id, peers.get(id));
        // The library's factory would listen on all interfaces.
        var server = new BoltRpcServer(new RpcServer(self.getIp(), self.getPort(), true));
        RaftRpcServerFactory.addRaftRequestProcessors(server);
        raft = new RaftGroupService("store", self, options(), server).start();
    }

    /** The peer's index carries the id of the node. */
    private static PeerId peer(int id, InetSocketAddress address) {
        return new PeerId(address.getHostString(), address.getPort(), id);
    }

    private static PeerId peerOf(List<String> request) {
        return peer(Integer.parseInt(request.get(1)), address(request.get(2)));
    }

    private NodeOptions options() {
        var founders = new Configuration();
        peers.forEach((member, address) -> founders.addPeer(peer(member, address)));
        var options = new NodeOptions();
        options.setInitialConf(founders);
        options.setFsm(new SofaJRaftMachine(table));
        options.setLogUri(folder.resolve("log").toString());
        options.setRaftMetaUri(folder.resolve("meta").toString());
        options.setSnapshotUri(folder.resolve("snapshots").toString());
        options.setElectionTimeoutMs(Integer.getInteger("electionMillis"));
        options.setSnapshotIntervalSecs(Integer.getInteger("snapshotSeconds"));
        shareTimers(options);
        RaftOptions protocol = options.getRaftOptions();
        protocol.setSyncMeta(true);
        protocol.setMaxElectionDelayMs(options.getElectionTimeoutMs());
        protocol.setMaxEntriesSize(Integer.getInteger("maxEntries"));
        protocol.setReplicatorPipeline(Boolean.getBoolean("pipeline"));
        return options;
    }

    /** An unshared timer wakes every millisecond, which slows a simulation. */
    private static void shareTimers(NodeOptions options) {
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
    }

    @Override
    boolean write(List<String> request) throws Exception {
        if (!raft.isLeader()) throw new RejectedExecutionException("not the leader");
        return await(done -> raft.apply(new Task(ByteBuffer.wrap(WordSocket.encode(request)), done)));
    }

    @Override
    List<String> read(String key) throws Exception {
        if (raft.getLeaderId() == null) throw new RejectedExecutionException("no leader is known");
        var outcome = new SofaJRaftMachine.Outcome();
        raft.readIndex(new byte[0], new ReadIndexClosure(NO_TIMER) {
            @Override
            public void run(Status status, long index, byte[] context) {
                outcome.run(status);
            }
        });
        outcome.get(READ_SECONDS, TimeUnit.SECONDS);
        return table.get(key);
    }

    /** The library's interface does not give the term. */
    @Override
    List<String> leaderAndTerm() {
        PeerId leader = raft.getLeaderId();
        return List.of(leader == null ? "" : String.valueOf(leader.getIdx()), "");
    }

    @Override
    List<String> administer(List<String> request) throws Exception {
        if (request.getFirst().equals("members"))
            return raft.listPeers().stream()
                    .map(peer -> String.valueOf(peer.getIdx()))
                    .toList();
        await(done -> begin(request, done));
        return List.of();
    }

    private void begin(List<String> request, Closure done) {
        switch (request.getFirst()) {
            case "snapshot" -> raft.snapshot(done);
            case "transfer" -> done.run(raft.transferLeadershipTo(peerOf(request)));
            case "add-member" -> {
                var members = new Configuration(raft.listPeers());
                if (!members.contains(peerOf(request))) members.addPeer(peerOf(request));
                raft.changePeers(members, done);
            }
            case "remove-member" -> {
                int removed = Integer.parseInt(request.get(1));
                List<PeerId> rest = raft.listPeers().stream()
                        .filter(peer -> peer.getIdx() != removed)
                        .toList();
                raft.changePeers(new Configuration(rest), done);
            }
            default -> throw new IllegalArgumentException("unknown request " + request.getFirst());
        }
    }

    /** The library has one error code for a refused write and for one whose leader stepped down, so none counts. */
    @Override
    boolean hadNoEffect(Throwable error) {
        return error instanceof RejectedExecutionException;
    }

    private static boolean await(Consumer<Closure> request) throws Exception {
        var outcome = new SofaJRaftMachine.Outcome();
        request.accept(outcome);
        return outcome.get();
    }
}
