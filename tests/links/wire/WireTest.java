package links.wire;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import kit.SetupError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import toxiproxy.Client;
import toxiproxy.Echo;

/** A wire does what the kit asks of it alone; ProxyApiContract has what it does as a Toxiproxy does. */
class WireTest {
    private Echo echo;
    private Wire wire;

    @BeforeEach
    void open() throws IOException {
        echo = new Echo();
        wire = new Wire("w", "127.0.0.1:0", Wire.to(echo.address()));
    }

    @AfterEach
    void close() throws IOException {
        wire.close();
        echo.close();
    }

    @Test
    void itRefusesAndListensAgainAtTheSamePort() throws IOException {
        String address = wire.address();
        try (var open = new Client(address)) {
            open.roundTripMs("a");
            assertThat(wire.connections(), is(1));
            wire.refuse();
            assertThat(wire.connections(), is(0));
            open.isEnded();
            assertThrows(ConnectException.class, () -> new Client(address));
        }
        wire.listen();
        assertThat(wire.address(), is(address));
        try (var fresh = new Client(address)) {
            fresh.roundTripMs("b");
        }
    }

    @Test
    void bytesAreCountedEachWay() throws IOException {
        try (var client = new Client(wire.address())) {
            client.roundTripMs("abc");
        }
        assertThat(wire.bytesOfClients() + " " + wire.bytesOfServers(), is("3 3"));
    }

    @Test
    void aServerIsChosenByTheHead() throws IOException {
        List<String> heads = new CopyOnWriteArrayList<>();
        try (var chosen = new Wire("chosen", "127.0.0.1:0", client -> {
                    heads.add(Wire.head(client));
                    if (heads.getLast().startsWith("POST")) throw new IOException("nowhere");
                    Socket server = Wire.to(echo.address()).serverOf(client);
                    server.getOutputStream().write(heads.getLast().getBytes(StandardCharsets.ISO_8859_1));
                    return server;
                });
                var get = new Client(chosen.address());
                var post = new Client(chosen.address())) {
            get.send("GET / HTTP/1.1\r\n");
            get.send("\r\n");
            get.reads("GET / HTTP/1.1\r\n\r\n");
            post.send("POST / HTTP/1.1\r\n\r\n");
            post.isEnded();
        }
        assertThat(heads, contains("GET / HTTP/1.1\r\n\r\n", "POST / HTTP/1.1\r\n\r\n"));
    }

    private static void refused(String words, Runnable wrong) {
        assertThat(assertThrows(SetupError.class, wrong::run).getMessage(), startsWith(words));
    }

    @Test
    void anAddressThatIsNoneIsRefusedInWords() {
        Wire.Dial dial = Wire.to("127.0.0.1:1");
        refused("\"nowhere\" is no host:port", () -> Wire.to("nowhere"));
        refused("/0.0.0.0:0 is not a loopback address", () -> new Wire("w", "0.0.0.0:0", dial));
        refused("w cannot listen on " + wire.address() + ": ", () -> new Wire("w", wire.address(), dial));
    }
}
