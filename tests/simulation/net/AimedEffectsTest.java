package simulation.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import simulation.kernel.Errno;

class AimedEffectsTest {
    private static final Duration SOON = Duration.ofMillis(50);

    private final TwoHosts hosts = new TwoHosts(1, true);
    private final TwoHosts.Pair first = hosts.connect();
    private final TwoHosts.Pair second = hosts.connect();

    private Rule holdNext() {
        return hosts.apply("a", "b", effects -> new OneConnection(1, effects.hold()));
    }

    private List<Integer> arrived() {
        hosts.pass(SOON);
        return List.of(first.server().available(), second.server().available());
    }

    @Test
    void heldConnectionsArriveInTheOrderOfTheirReleaseAfterTheSenderHasGone() {
        Rule older = holdNext();
        Rule newer = holdNext();
        first.client().send(new byte[] {1});
        first.client().send(new byte[] {2});
        second.client().send(new byte[1]);
        hosts.pass(Duration.ofSeconds(10));
        hosts.network.powerOff("a");
        hosts.network.powerOn("a");
        assertEquals(List.of(0, 0), arrived());
        hosts.network.router().release(newer);
        assertEquals(List.of(0, 1), arrived());
        hosts.network.router().release(older);
        assertEquals(List.of(2, 1), arrived());
        assertEquals(1, first.server().peek(1)[0]);
    }

    @Test
    void aDelayHoldsOneConnectionFromItsPacketOnAndEndsByItself() {
        Rule rule = hosts.apply("a", "b", effects -> new OneConnection(1, effects.holdFor(SOON.toNanos() * 3 / 2)));
        hosts.pass(Duration.ofSeconds(1));
        first.client().send(new byte[] {1});
        first.client().send(new byte[] {2});
        second.client().send(new byte[1]);
        assertEquals(List.of(0, 1), arrived());
        assertEquals(List.of(2, 1), arrived());
        assertEquals(1, first.server().peek(1)[0]);
        long affected = rule.affected();
        first.client().send(new byte[1]);
        assertEquals(List.of(3, 1), arrived());
        assertEquals(affected, rule.affected());
    }

    @Test
    void aResetEndsOneConnectionAtBothEnds() {
        Rule rule = hosts.apply("a", "b", effects -> new OneConnection(2, effects.reset()));
        first.client().send(new byte[1]);
        assertEquals(0, rule.affected());
        second.client().send(new byte[1]);
        first.client().send(new byte[1]);
        assertEquals(List.of(2, 0), arrived());
        hosts.untilError(second.client(), Errno.ECONNRESET);
        hosts.untilError(second.server(), Errno.ECONNRESET);
    }

    @Test
    void aResetCostsOnlyOneDatagram() {
        var receiver = new UdpSocket(hosts.owner("b"), false);
        receiver.bind(hosts.address);
        var sender = new UdpSocket(hosts.owner("a"), false);
        Rule rule = hosts.apply("a", "b", effects -> new OneConnection(1, effects.reset()));
        sender.send(new byte[] {1}, hosts.address, null);
        sender.send(new byte[] {2}, hosts.address, null);
        hosts.pass(SOON);
        assertEquals(1, rule.affected());
        assertEquals(2, receiver.peek().data()[0]);
    }

    @Test
    void aConnectionWaitsForTheNewProcessButNotForever() {
        hosts.listener.close();
        ListenerWait.begin(hosts.network, "a", "b");
        var address = new Endpoint(hosts.address.address(), TwoHosts.PORT + 1);
        TcpSocket served = hosts.dial(address);
        TcpSocket refused = hosts.dial(hosts.address);
        hosts.pass(SOON);
        var listener = new TcpSocket(hosts.owner("b"), false);
        listener.bind(address);
        listener.listen(1);
        hosts.pass(SOON);
        assertTrue(served.finishConnect());
        hosts.untilError(refused, Errno.ECONNREFUSED);
    }
}
