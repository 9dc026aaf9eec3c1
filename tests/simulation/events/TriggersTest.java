package simulation.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import kit.simulated.NodeEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import simulation.Programs;
import simulation.Simulation;

class TriggersTest {
    @Test
    void aNodeStaysAtItsEventAndAPlaceIsFoundAgainAfterARestart() {
        List<String> command = List.of(
                Programs.compile("events").toString(),
                "WRITE any 1",
                "BEFORE_SYNC any 1",
                "SYNC any 2",
                "BEFORE_RENAME any 1",
                "RENAME any 1",
                "BEFORE_SEND any 1",
                "SEND any 1",
                "CALL again 3",
                "RECEIVE any 1",
                "ROLE any 1",
                "CALL again 1");
        String output =
                Programs.assertRepeatable(Simulation.of(command).seed(1)).successfulOutput();
        assertEquals("""
            WRITE store 1 a : calls=0 renamed=0 arrivals=0 ticks=0
            BEFORE_SYNC store 1 a : calls=1 renamed=0 arrivals=0 ticks=0
            SYNC store 2 a : calls=6 renamed=1 arrivals=1 ticks=0
            BEFORE_RENAME store 1 a : calls=2 renamed=0 arrivals=0 ticks=0
            RENAME store 1 a : calls=2 renamed=1 arrivals=0 ticks=0
            BEFORE_SEND replicate 1 a b: calls=3 renamed=1 arrivals=0 ticks=0
            SEND replicate 1 a b: calls=3 renamed=1 arrivals=1 ticks=0
            SEND replicate 3 a b: calls=13 renamed=1 arrivals=3 ticks=0
            RECEIVE replicate 1 a b: calls=4 renamed=1 arrivals=1 ticks=0
            ROLE became-leader 1 a : calls=5 renamed=1 arrivals=1 ticks=0
            ROLE became-leader 1 a : calls=5 renamed=1 arrivals=1 ticks=0
            """, output.replaceAll("#[0-9a-f]{8}", ""));
    }

    @Test
    void aPlaceThatIsSeenAHundredTimesAsOftenGetsNoMoreTriggers() {
        var rarity = new Rarity();
        rarity.load("SEND:waits=1000\nSEND:vote=999\nSEND:heartbeat=99999");
        assertEquals(rarity.see(NodeEvent.SEND, "vote"), 100 * rarity.see(NodeEvent.SEND, "heartbeat"), 1e-9);
        assertEquals(0.5, rarity.see(NodeEvent.SEND, "new"));
        assertEquals("SEND:heartbeat=1\nSEND:new=1\nSEND:vote=1", rarity.takeAdded());
        assertEquals("", rarity.takeAdded());
    }

    @Test
    void aFileIsKnownWithoutItsNumbers() {
        assertEquals("snap-tmp", Details.ofFile("/data/node1/000a-beef-3fe.snap.tmp"));
    }

    @ParameterizedTest
    @CsvSource({
        "8e9e05c5 became pre-candidate at term 2, true",
        "raft: entering leader state, true",
        "INFO [QuorumPeer] - FOLLOWING, true",
        "forwarding to the leader, false",
        "loaded the following, false"
    })
    void aLineMayAnnounceARole(String line, boolean expected) {
        assertEquals(expected, Details.announcesRole(line));
    }
}
