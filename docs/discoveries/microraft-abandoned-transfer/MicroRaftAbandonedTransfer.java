//DEPS io.microraft:microraft-store-sqlite:0.9
//DEPS org.apache.commons:commons-lang3:3.20.0
//DEPS org.slf4j:slf4j-api:2.0.18
//DEPS org.slf4j:slf4j-simple:2.0.17
//JAVA 25+
//RUNTIME_OPTIONS --enable-native-access=ALL-UNNAMED -Dorg.slf4j.simpleLogger.defaultLogLevel=error

import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.RaftNodeStatus;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.message.InstallSnapshotResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.persistence.RaftStoreSerializer;
import io.microraft.report.RaftLogStats;
import io.microraft.statemachine.StateMachine;
import io.microraft.store.sqlite.RaftSqliteStore;
import io.microraft.transport.Transport;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.commons.lang3.SerializationUtils;

/**
 * A follower terminates if it receives a part of a snapshot, and then catches up from the log of a new leader.
 *
 * <p>With the argument {@code control}, it receives no part.
 */
public class MicroRaftAbandonedTransfer {
    private static final int SNAPSHOT_INDEX = 100;
    private static final int LAG = 5;
    private static final Map<RaftEndpoint, RaftNode> NODES = new ConcurrentHashMap<>();

    /** Takes the receiver and the message. */
    private static volatile BiPredicate<RaftEndpoint, RaftMessage> isLost = (_, _) -> false;

    private enum Member implements RaftEndpoint {
        A,
        B,
        C;

        @Override
        public Object getId() {
            return name();
        }
    }

    public static void main(String[] args) throws IOException {
        Path folder = Files.createTempDirectory("microraft-abandoned-transfer");
        int exitCode;
        try {
            exitCode = showsBug(folder, List.of(args).contains("control") ? 0 : 1) ? 1 : 0;
        } catch (Exception e) {
            System.err.println("no result: " + e);
            exitCode = 2;
        }
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        System.exit(exitCode);
    }

    private static boolean showsBug(Path folder, int receivedChunks) throws Exception {
        for (Member member : Member.values()) NODES.put(member, create(member, folder));
        for (RaftNode node : NODES.values()) node.start().get();
        await(
                "a first commit",
                () -> NODES.values().stream().allMatch(node -> log(node).getCommitIndex() > 0));
        RaftNode leader = NODES.get(NODES.get(Member.A).getTerm().getLeaderEndpoint());
        List<RaftEndpoint> followers = new ArrayList<>(NODES.keySet());
        followers.remove(leader.getLocalEndpoint());
        RaftNode follower = NODES.get(followers.getFirst());

        leaveBehind(leader, follower);
        transferOnly(receivedChunks);
        leader.transferLeadership(followers.getLast()).get();
        await(
                "the follower's end or snapshot",
                () -> hasEnded(follower) || log(follower).getLastSnapshotIndex() > 0);
        System.out.println("the follower is " + follower.getStatus());
        return hasEnded(follower);
    }

    /** The leader misses the follower's acknowledgements, so it keeps no entries for it. The third member does. */
    private static void leaveBehind(RaftNode leader, RaftNode follower) throws Exception {
        RaftEndpoint address = follower.getLocalEndpoint();
        writeUpTo(leader, LAG);
        await("the follower's first entries", () -> log(follower).getCommitIndex() == LAG);
        BiPredicate<RaftEndpoint, RaftMessage> outbound =
                (_, message) -> message.getSender().equals(address);
        BiPredicate<RaftEndpoint, RaftMessage> bothWays = outbound.or((receiver, _) -> receiver.equals(address));
        isLost = bothWays;
        writeUpTo(leader, SNAPSHOT_INDEX - LAG);
        isLost = outbound;
        await("the follower's entries", () -> log(follower).getLastLogOrSnapshotIndex() == SNAPSHOT_INDEX - LAG);
        isLost = bothWays;
        writeUpTo(leader, SNAPSHOT_INDEX);
    }

    private static void transferOnly(int chunks) throws Exception {
        var isStalled = new AtomicBoolean();
        isLost = (_, message) -> {
            if (!(message instanceof InstallSnapshotResponse request)) return false;
            if (request.getRequestedSnapshotChunkIndex() < chunks) return false;
            isStalled.set(true);
            return true;
        };
        await("a snapshot transfer", isStalled::get);
    }

    private static void writeUpTo(RaftNode leader, long index) throws Exception {
        while (log(leader).getCommitIndex() < index) leader.replicate("write").get();
    }

    private static boolean hasEnded(RaftNode node) {
        return node.getStatus() == RaftNodeStatus.TERMINATED;
    }

    private static RaftLogStats log(RaftNode node) {
        return node.getReport().join().getResult().getLog();
    }

    private static void await(String event, BooleanSupplier condition) throws Exception {
        for (int attempt = 0; attempt < 120; attempt++) {
            Thread.sleep(500);
            if (condition.getAsBoolean()) return;
        }
        throw new TimeoutException(event);
    }

    private static RaftNode create(Member member, Path folder) {
        var serializers = (RaftStoreSerializer) Proxy.newProxyInstance(
                RaftStoreSerializer.class.getClassLoader(),
                new Class<?>[] {RaftStoreSerializer.class},
                (_, _, _) -> new JavaSerializer());
        RaftConfig config = RaftConfig.newBuilder()
                .setCommitCountToTakeSnapshot(SNAPSHOT_INDEX)
                .setTransferSnapshotsFromFollowersEnabled(false)
                .build();
        return RaftNode.newBuilder()
                .setGroupId("group")
                .setConfig(config)
                .setLocalEndpoint(member)
                .setInitialGroupMembers(List.of(Member.values()))
                .setStore(RaftSqliteStore.create(
                        folder.resolve(member + ".db").toFile(), new DefaultRaftModelFactory(), serializers))
                .setTransport(new LossyTransport())
                .setStateMachine(new UnorderedState(member))
                .build();
    }

    private static final class JavaSerializer implements RaftStoreSerializer.Serializer<Serializable> {
        @Override
        public byte[] serialize(Serializable model) {
            return SerializationUtils.serialize(model);
        }

        @Override
        public Serializable deserialize(byte[] bytes) {
            return SerializationUtils.deserialize(bytes);
        }
    }

    private static final class LossyTransport implements Transport {
        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            if (!isLost.test(target, message)) NODES.get(target).handle(message);
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return true;
        }
    }

    /** Each member lists the same three items in another order. That is allowed without transfers from followers. */
    private record UnorderedState(Member member) implements StateMachine {
        @Override
        public Object runOperation(long commitIndex, Object operation) {
            return operation;
        }

        @Override
        public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
            chunks.accept(member);
            for (Member item : Member.values()) if (item != member) chunks.accept(item);
        }

        @Override
        public void installSnapshot(long commitIndex, List<Object> chunks) {}

        @Override
        public Object getNewTermOperation() {
            return "new term";
        }
    }
}
