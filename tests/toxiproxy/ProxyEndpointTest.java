package toxiproxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import eu.rekawek.toxiproxy.Proxy;
import eu.rekawek.toxiproxy.ToxiproxyClient;
import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.io.IOException;
import java.net.ConnectException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** toxiproxy-java commands the proxies of this JVM. */
class ProxyEndpointTest {
    private final EmbeddedToxiproxy proxies = new EmbeddedToxiproxy();
    private final ProxyEndpoint endpoint = new ProxyEndpoint(proxies);
    private final ToxiproxyClient client = new ToxiproxyClient("127.0.0.1", endpoint.port());
    private Echo echo;
    private Proxy proxy;

    @BeforeEach
    void createProxy() throws IOException {
        echo = new Echo();
        proxy = client.createProxy("echo", "127.0.0.1:0", echo.address());
    }

    @AfterEach
    void close() throws Exception {
        endpoint.close();
        proxies.close();
        echo.close();
    }

    @Test
    void aToxicIsAddedChangedAndRemoved() throws IOException {
        proxy.toxics().latency("slow", ToxicDirection.DOWNSTREAM, 1).setLatency(200);
        try (var connection = new Client(proxy.getListen())) {
            assertThat(connection.roundTripMs("a"), greaterThanOrEqualTo(200.0));
        }
        assertThat(client.getProxy("echo").toxics().getAll(), hasSize(1));
        proxy.toxics().get("slow").remove();
        assertThat(proxy.toxics().getAll(), is(empty()));
    }

    @Test
    void aChangedDataLimitKeepsItsCount() throws IOException {
        var limit = proxy.toxics().limitData("limit", ToxicDirection.DOWNSTREAM, 4);
        try (var connection = new Client(proxy.getListen())) {
            connection.roundTripMs("abc");
            limit.setBytes(5);
            connection.send("defg");
            connection.reads("de");
            assertThat(connection.readWithin(20_000), is(-1));
        }
    }

    @Test
    void aProxyIsDisabledAndDeleted() throws IOException {
        proxy.disable();
        assertThrows(ConnectException.class, () -> new Client(proxy.getListen()));
        client.reset();
        assertThat(client.getProxies().getFirst().isEnabled(), is(true));
        assertThrows(IOException.class, () -> client.createProxy("echo", "127.0.0.1:0", echo.address()));
        proxy.delete();
        assertThat(client.getProxyOrNull("echo") == null, is(true));
    }

    @Test
    void whatIsNotBuiltInIsRefused() throws IOException {
        var slicer = assertThrows(IOException.class, () -> proxy.toxics().slicer("s", ToxicDirection.UPSTREAM, 1, 1));
        assertThat(slicer.getMessage(), containsString("needs a real Toxiproxy"));
        var latency = proxy.toxics().latency("slow", ToxicDirection.UPSTREAM, 1);
        assertThrows(IOException.class, () -> latency.setToxicity(0.5f));
        assertThat(proxy.toxics().getAll(), hasSize(1));
    }
}
