//DEPS io.microraft:microraft:0.9
//DEPS org.slf4j:slf4j-nop:1.7.36
//JAVA 25+

import io.microraft.MembershipChangeMode;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * After two snapshots in close succession, a leader cannot bring a member up to date. All settings are the defaults.
 *
 * <p>The argument {@code control} leaves out the second snapshot.
 */
public class MicroRaftCloseSnapshots {
    private static final int WRITES = 20;
    private static final int WAIT_SECONDS = 30;
    private static final Map<RaftEndpoint, RaftNode> NODES = new ConcurrentHashMap<>();

    private enum Member implements RaftEndpoint {
        A,
        B,
        LEARNER;

        @Override
        public Object getId() {
            return name();
        }
    }

    public static void main(String[] args) {
        try {
            System.exit(showsBug(List.of(args).contains("control")) ? 1 : 0);
        } catch (Exception e) {
            System.err.println("no result: " + e);
            System.exit(2);
        }
    }

    private static boolean showsBug(boolean isControl) throws Exception {
        RaftNode leader = start(Member.A, new AtomicInteger());
        start(Member.B, new AtomicInteger());
        makeLeader(Member.A);
        for (int i = 0; i < WRITES; i++) leader.replicate(1).get();
        leader.changeMembership(Member.LEARNER, MembershipChangeMode.ADD_LEARNER, 0)
                .get();
        leader.takeSnapshot().get(); // as the leader of current followers, it keeps no entries
        makeLeader(Member.B);
        if (!isControl) leader.takeSnapshot().get(); // as a follower, it wants to keep 5000
        makeLeader(Member.A);

        var applied = new AtomicInteger();
        start(Member.LEARNER, applied);
        boolean caughtUp = await(() -> applied.get() == WRITES);
        System.out.println("the new member has " + applied + " of " + WRITES + " writes");
        try {
            leader.replicate(1).get(WAIT_SECONDS, TimeUnit.SECONDS);
            System.out.println("the next write succeeds");
        } catch (ExecutionException e) {
            System.out.println("the next write fails: " + e.getCause().getCause());
        }
        return !caughtUp;
    }

    private static void makeLeader(Member member) throws Exception {
        RaftNode node = NODES.get(member);
        if (!await(() -> node.getTerm().getLeaderEndpoint() != null)) throw new IllegalStateException("no leader");
        NODES.get(node.getTerm().getLeaderEndpoint()).transferLeadership(member).get();
        if (!await(() -> member.equals(node.getTerm().getLeaderEndpoint())))
            throw new IllegalStateException("no transfer");
        node.replicate(0).get();
        node.replicate(0).get(); // the follower now knows that the first is committed
    }

    private static boolean await(BooleanSupplier condition) throws InterruptedException {
        for (int i = 0; i < WAIT_SECONDS * 10 && !condition.getAsBoolean(); i++) Thread.sleep(100);
        return condition.getAsBoolean();
    }

    private static RaftNode start(Member member, AtomicInteger sum) throws Exception {
        RaftNode node = RaftNode.newBuilder()
                .setGroupId("sum")
                .setLocalEndpoint(member)
                .setInitialGroupMembers(List.of(Member.A, Member.B))
                .setTransport(new DirectTransport())
                .setStateMachine(new Adder(sum))
                .build();
        node.start().get();
        NODES.put(member, node);
        return node;
    }

    private static final class DirectTransport implements Transport {
        @Override
        public void send(RaftEndpoint target, RaftMessage message) {
            if (isReachable(target)) NODES.get(target).handle(message);
        }

        @Override
        public boolean isReachable(RaftEndpoint endpoint) {
            return NODES.containsKey(endpoint);
        }
    }

    private record Adder(AtomicInteger sum) implements StateMachine {
        @Override
        public Object runOperation(long commitIndex, Object operation) {
            return sum.addAndGet((Integer) operation);
        }

        @Override
        public void takeSnapshot(long commitIndex, Consumer<Object> chunks) {
            chunks.accept(sum.get());
        }

        @Override
        public void installSnapshot(long commitIndex, List<Object> chunks) {
            sum.set((Integer) chunks.getFirst());
        }

        @Override
        public Object getNewTermOperation() {
            return 0;
        }
    }
}
