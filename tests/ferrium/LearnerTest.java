package ferrium;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Patience;
import kit.Unchecked;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.exceptions.ReconfigurationTimeoutException;
import org.apache.ratis.server.impl.Listeners;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A learner that joins a running group has no election timer, and goes on getting the log. */
class LearnerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration SOME_HEARTBEATS = Duration.ofSeconds(2);

    @TempDir
    private Path temp;

    private RaftNode leader;
    private RaftNode learner;

    private RaftNode node(int id) throws IOException {
        return RaftNodes.start(id, Files.createDirectories(temp.resolve("data" + id)));
    }

    private static List<RaftPeer> peer(RaftNode node, RaftPeerRole role) {
        var peer = RaftPeer.newBuilder()
                .setId(node.server().getId())
                .setAddress(node.address().toString());
        return List.of(peer.setAdminAddress(node.url())
                .setClientAddress(node.url())
                .setStartupRole(role)
                .build());
    }

    private static void await(Supplier<Boolean> done) {
        assertThat(Patience.lastWhile(yet -> !yet, LIMIT, done), is(true));
    }

    @BeforeEach
    void addTheLearner() throws Exception {
        leader = node(76);
        learner = node(77);
        leader.found(peer(leader, RaftPeerRole.FOLLOWER));
        learner.found(List.of());
        await(() -> leader.division().getInfo().isLeaderReady());
        // Ratis refuses the change while the leader is not ready, or has stepped down after a pause of the JVM
        RaftClientReply reply = Patience.lastWhile(
                last -> !last.isSuccess(),
                LIMIT,
                () -> Unchecked.get(() -> learnersBecome(peer(learner, RaftPeerRole.LISTENER))));
        assertThat(reply.toString(), reply.isSuccess(), is(true));
    }

    private RaftClientReply learnersBecome(List<RaftPeer> learners) throws Exception {
        return leader.configure(new SetConfigurationRequest(
                        leader.client(),
                        leader.server().getId(),
                        RaftNode.GROUP,
                        leader.nextCall(),
                        peer(leader, RaftPeerRole.FOLLOWER),
                        learners))
                .get();
    }

    @AfterEach
    void stop() throws IOException {
        learner.stop();
        leader.stop();
    }

    /** Ratis can deadlock when it promotes a learner whose election timer runs. */
    @Test
    void theLeaderStartsNoNewTimerInIt() throws Exception {
        await(() -> Listeners.settle(learner.division()));
        Listeners.settled(leader.division());
        Thread.sleep(SOME_HEARTBEATS);
        List<String> threads = Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .toList();
        assertThat(threads, not(hasItem(matchesPattern("77@.*-FollowerState"))));
    }

    @Test
    void itGetsTheLogStillAfterAnotherNewcomerWasGivenUp() throws Exception {
        RaftNode gone = node(78);
        var both = Stream.of(learner, gone)
                .flatMap(node -> peer(node, RaftPeerRole.LISTENER).stream())
                .toList();
        gone.stop();
        var failure = assertThrows(ExecutionException.class, () -> learnersBecome(both));
        assertThat(failure.getCause(), instanceOf(ReconfigurationTimeoutException.class));
        new Store(leader, new Hint(leader)).proveLead(); // by a new entry
        long last = leader.division().getRaftLog().getLastCommittedIndex();
        await(() -> Progress.of(leader.division()).getOrDefault(77L, -1L) >= last);
    }
}
