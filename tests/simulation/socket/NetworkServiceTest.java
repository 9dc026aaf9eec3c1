package simulation.socket;

import static org.junit.jupiter.api.Assertions.*;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import simulation.kernel.Clock;
import simulation.kernel.RandomStream;
import simulation.net.Endpoint;
import simulation.net.IpAddress;
import simulation.net.Network;
import simulation.net.TcpSocket;
import simulation.net.UdpSocket;

class NetworkServiceTest {
    private final Clock clock = new Clock();
    private final Network network = new Network(clock, purpose -> new RandomStream(1, purpose));
    private final NetworkService service = new NetworkService(network);

    private String ask(String verb, String arguments) {
        return service.answer(null, verb, arguments);
    }

    private void settle() {
        while (clock.nextTime() != Clock.NEVER) clock.jump();
    }

    @ParameterizedTest
    @CsvSource({
        "all drop, 0, 0, 1",
        "all:53 reject, 0, 0, 1",
        "all:54 drop, 1, 1, 0",
        "replies drop, 1, 1, 0",
        "requests hold, 0, 1, 1",
        "all lose 1, 0, 0, 1",
        "all duplicate 1, 2, 2, 1",
        "all delay 1000 10, 1, 1, 1",
        "all throttle 1, 1, 1, 1"
    })
    void aRuleActsOnItsPacketsAndCountsThem(String rule, int beforeRelease, int afterRelease, String affected) {
        List<Integer> arrivals = new ArrayList<>();
        var server = new UdpSocket(network.owner("n", 2), false);
        server.bind(new Endpoint(IpAddress.LOOPBACK_V4, 53));
        server.observe(arrivals::add);
        String id = ask("apply", "- n " + rule);
        new UdpSocket(network.owner(Network.CLIENTS, 3), false).send(new byte[1], server.local(), null);
        settle();
        assertEquals(beforeRelease, arrivals.size());
        assertEquals(id, ask("rules", ""));
        assertEquals(affected, ask("release", id));
        settle();
        assertEquals(afterRelease, arrivals.size());
        assertEquals(affected, ask("affected", id));
        assertEquals("", ask("rules", ""));
    }

    @Test
    void theTableOfSocketsBeginsWithAllListeners() {
        for (int port : List.of(80, 81)) {
            var listener = new TcpSocket(network.owner("n", 2), false);
            listener.bind(new Endpoint(IpAddress.LOOPBACK_V4, port));
            listener.listen(1);
            new TcpSocket(network.owner(Network.CLIENTS, 3), false).connect(listener.local());
            settle();
        }
        assertEquals(
                81, NetworkFiles.tcpSockets(network.hostOf("n")).get(1).local().port());
    }

    @Test
    void witnessesNameListenersAndConnections() {
        assertEquals("db-1 10.77.1.1 fd77::1:1", ask("add-host", "db_1"));
        var listener = new TcpSocket(network.owner("db_1", 5), false);
        listener.bind(new Endpoint(network.hostOf("db_1").v4(), 80));
        listener.listen(1);
        new TcpSocket(network.owner(Network.CLIENTS, 3), false).connect(listener.local());
        settle();
        assertEquals("5 10.77.1.1 80", ask("listening", "db_1"));
        assertEquals("1", ask("connections", "- db_1"));
        assertEquals("0", ask("connections", "db_1 -"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        apply       | a b all          | an effect is missing
        apply       | a b all:x drop   | 'all:x' is not a selection of packets
        apply       | a b all lose 2   | a share of packets is above 0 and at most 1, not 2.0
        apply       | a b all drop now | unexpected 'now'
        release     | 0                | there is no rule 0
        remove-host | a                | the node 'a' has no host of its own
        """)
    void aBadRequestIsExplained(String verb, String arguments, String message) {
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, () -> ask(verb, arguments))
                        .getMessage());
    }
}
