package ferrium;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import kit.Patience;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.impl.Listeners;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ratis can deadlock when it promotes a learner whose election timer runs, so a learner has none. */
class LearnerTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration SOME_HEARTBEATS = Duration.ofSeconds(2);
    @TempDir private Path temp;

    private RaftNode node(int id) throws IOException {
        Path data = Files.createDirectories(temp.resolve("data" + id));
        String text = DefaultConfig.TEXT.replace("./data", data.toString()).replace("id = 1", "id = " + id);
        return RaftNode.start(Config.of(Toml.parse(text, Defects.NONE)), new Parameters(), Defects.NONE);
    }

    private static List<RaftPeer> peer(RaftNode node, RaftPeerRole role) {
        var peer = RaftPeer.newBuilder().setId(node.server().getId()).setAddress(node.address().toString());
        return List.of(peer.setAdminAddress(node.url()).setClientAddress(node.url()).setStartupRole(role).build());
    }

    private static void await(Supplier<Boolean> done) {
        assertThat(Patience.lastWhile(yet -> !yet, LIMIT, done), is(true));
    }

    @Test void theLeaderStartsNoNewTimerInIt() throws Exception {
        RaftNode leader = node(76);
        RaftNode learner = node(77);
        try {
            leader.found(peer(leader, RaftPeerRole.FOLLOWER));
            learner.found(List.of());
            await(() -> leader.division().getInfo().isLeaderReady());
            leader.server().setConfiguration(new SetConfigurationRequest(leader.client(), leader.server().getId(),
                RaftNode.GROUP, leader.nextCall(), peer(leader, RaftPeerRole.FOLLOWER),
                peer(learner, RaftPeerRole.LISTENER)));
            await(() -> Listeners.settle(learner.division()));
            Listeners.settled(leader.division());
            Thread.sleep(SOME_HEARTBEATS);
            List<String> threads = Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
            assertThat(threads, not(hasItem(matchesPattern("77@.*-FollowerState"))));
        } finally {
            learner.stop();
            leader.stop();
        }
    }
}
