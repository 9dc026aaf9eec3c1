package ferrium;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import kit.Patience;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.ReflectionSupport;

/** A node lives through the steps by which Ratis takes up a leader's snapshot, however long each of them takes. */
class SnapshotTest {
    @TempDir
    private Path data;

    private RaftNode node;
    private RaftPeer self;

    private void start() throws IOException {
        node = RaftNodes.start(1, data);
    }

    @BeforeEach
    void leadAlone() throws IOException {
        start();
        self = RaftPeer.newBuilder()
                .setId(node.server().getId())
                .setAddress(node.address().toString())
                .build();
        node.found(List.of(self));
        Patience.lastWhile(
                at -> at < 0,
                Duration.ofSeconds(60),
                () -> node.machine().getLastAppliedTermIndex().getIndex());
    }

    @AfterEach
    void stop() throws IOException {
        node.stop();
    }

    @Test
    void itWritesNoSnapshotWhileTheFolderOfSnapshotsIsSwapped() throws IOException {
        node.machine().pause();
        assertThat(node.machine().takeSnapshot(), is(RaftLog.INVALID_LOG_INDEX));
        node.machine().reinitialize();
        assertThat(node.machine().takeSnapshot(), greaterThanOrEqualTo(0L));
    }

    private Collection<RaftPeer> votersWhileTheConfigurationIsDropped() throws Exception {
        var division = node.division();
        Object state = ReflectionSupport.invokeMethod(division.getClass().getDeclaredMethod("getState"), division);
        ReflectionSupport.invokeMethod(state.getClass().getDeclaredMethod("truncate", long.class), state, 0L);
        return division.getRaftConf().getCurrentPeers();
    }

    @Test
    void afterARestartItStaysAMember() throws Exception {
        node.stop();
        start();
        assertThat(votersWhileTheConfigurationIsDropped(), contains(self));
    }

    @Test
    void alsoIfItEndedInTheMiddleOfAPromotion() throws Exception {
        var other = RaftPeer.newBuilder(self).setId("2").build();
        var joint = RaftConfigurationProto.newBuilder()
                .addOldPeers(self.getRaftPeerProto())
                .addOldListeners(other.getRaftPeerProto())
                .addPeers(self.getRaftPeerProto())
                .addPeers(other.getRaftPeerProto());
        var storage = (RaftStorageImpl) node.division().getRaftStorage();
        node.stop();
        storage.writeRaftConfiguration(LogEntryProto.newBuilder()
                .setIndex(9)
                .setConfigurationEntry(joint)
                .build());
        start();
        assertThat(votersWhileTheConfigurationIsDropped(), containsInAnyOrder(self, other));
    }
}
