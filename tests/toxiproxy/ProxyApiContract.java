package toxiproxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Map;
import kit.NoWitness;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import suite.Speed;

/**
 * Proxies do what they are told, those of a Toxiproxy and those of this JVM. Times are strict downwards and generous
 * upwards, as the machine may be busy.
 */
abstract class ProxyApiContract {
    private Echo echo;
    private ProxyApi api;
    private String address;

    /** By which {@link ProxyApi} finds the proxies. */
    abstract int port();

    @BeforeEach
    void createProxy() throws IOException {
        echo = new Echo();
        api = new ProxyApi("127.0.0.1", port());
        api.populate(List.of(ProxySpec.of("p", "127.0.0.1:0", echo.address())));
        address = api.proxies().get("p").listen();
    }

    @AfterEach
    void deleteProxies() throws IOException {
        api.proxies().keySet().forEach(api::delete);
        api.close();
        echo.close();
    }

    private Client connect() throws IOException {
        return new Client(address);
    }

    private void add(String name, String type, String stream, Map<String, Long> attributes) {
        api.add("p", new ToxicSpec(name, type, stream, attributes));
    }

    private void latency(String name, String stream, long latencyMs, long jitterMs) {
        add(name, "latency", stream, Map.of("latency", latencyMs, "jitter", jitterMs));
    }

    @Test
    void aProxyIsToldAsItIs() {
        latency("late", "upstream", 7, 3);
        api.disable("p");
        var toxic = new ToxicSpec("late", "latency", "upstream", Map.of("latency", 7L, "jitter", 3L));
        var proxy = new ProxySpec("p", address, echo.address(), false, Map.of("late", toxic));
        assertThat(api.proxies(), is(Map.of("p", proxy)));
        assertThat(address, matchesPattern("127\\.0\\.0\\.1:[1-9]\\d*"));
    }

    private static void refused(String words, Runnable command) {
        assertThat(assertThrows(NoWitness.class, command::run).getMessage(), matchesPattern("toxiproxy: " + words));
    }

    @Test
    void whatCannotBeDoneIsRefusedInWords() {
        refused("enable none: .*proxy not found", () -> api.enable("none"));
        refused("delete none: .*proxy not found", () -> api.delete("none"));
        refused("remove none from p: .*toxic not found", () -> api.remove("p", "none"));
        refused("add noise .*: .*toxic of type noise.*", () -> add("n", "noise", "upstream", Map.of()));
        refused("add latency sideways .*", () -> latency("late", "sideways", 1, 1));
        latency("late", "upstream", 1, 1);
        refused("add latency .* to p: .*toxic already exists", () -> latency("late", "upstream", 2, 2));
        var taken = List.of(ProxySpec.of("q", address, "127.0.0.1:1"));
        refused("(?is)create proxies: .*" + address + ".* address already in use.*", () -> api.populate(taken));
    }

    @Test
    void onlyAProxyWithOtherAddressesIsReplaced() throws IOException {
        latency("late", "upstream", 1, 1);
        api.populate(List.of(ProxySpec.of("p", address, echo.address())));
        assertThat(
                "one with the same addresses stays",
                api.proxies().get("p").toxics().keySet(),
                contains("late"));
        try (var other = new Echo();
                var open = connect()) {
            open.roundTripMs("a");
            api.populate(List.of(ProxySpec.of("p", address, other.address())));
            open.isEnded();
            echo.close();
            try (var fresh = connect()) {
                fresh.roundTripMs("b");
            }
        }
    }

    @Test
    void aDisabledProxyRefusesAndItsConnectionsEnd() throws IOException {
        try (var open = connect()) {
            open.roundTripMs("a");
            api.disable("p");
            open.isEnded();
            assertThrows(ConnectException.class, this::connect);
        }
        api.enable("p");
        try (var fresh = connect()) {
            fresh.roundTripMs("b");
        }
    }

    @Test
    void aResetEnablesAllAndRemovesToxics() throws IOException {
        try (var open = connect()) {
            open.roundTripMs("a");
            latency("late", "upstream", 60_000, 0);
            add("silent", "timeout", "downstream", Map.of("timeout", 0L));
            api.disable("p");
            api.reset();
            assertThat(api.proxies().get("p"), is(ProxySpec.of("p", address, echo.address())));
            try (var fresh = connect()) {
                fresh.roundTripMs("b");
            }
        }
    }

    @Test
    void withoutAServerTheClientIsHungUpOn() throws IOException {
        echo.close();
        try (var socket = connect()) {
            socket.isEnded();
        }
    }

    @Test
    void latencyDelaysEachDirectionByItself() throws IOException {
        latency("up", "upstream", 60, 0);
        try (var socket = connect()) {
            assertThat(socket.roundTripMs("a"), greaterThanOrEqualTo(60.0));
            latency("down", "downstream", 70, 0);
            assertThat("on the open connection", socket.roundTripMs("b"), greaterThanOrEqualTo(130.0));
            api.remove("p", "up");
            assertThat(socket.roundTripMs("c"), greaterThanOrEqualTo(70.0));
            api.remove("p", "down");
            double best = Double.MAX_VALUE;
            for (int i = 0; i < 20; i++) best = Math.min(best, socket.roundTripMs("d"));
            assertThat("without any", best, lessThan(60.0));
        }
    }

    @Test
    void latenciesOfOneDirectionAddUp() throws IOException {
        latency("one", "upstream", 40, 0);
        latency("two", "upstream", 50, 0);
        try (var socket = connect()) {
            assertThat(socket.roundTripMs("a"), greaterThanOrEqualTo(90.0));
        }
    }

    @Tag(Speed.BENCHMARK)
    @Test
    void latencyIsNoLimitOfThroughputAndKeepsTheOrder() throws IOException {
        latency("late", "upstream", 100, 50);
        try (var socket = connect()) {
            assertThat(socket.piecesMs(100), greaterThanOrEqualTo(50.0));
            double echoMs = socket.echoMs(128 * 32 * 1024);
            Speed.bound("128 buffers one after the other would take 12 s", echoMs, lessThan(6000.0));
        }
    }

    @Test
    void bytesThatWaitForALatencyGoOnWhenItIsRemoved() throws IOException {
        latency("late", "upstream", 60_000, 0);
        try (var socket = connect()) {
            socket.send("a");
            assertThrows(SocketTimeoutException.class, () -> socket.readWithin(100));
            api.remove("p", "late");
            assertThat(socket.readWithin(10_000), is((int) 'a'));
        }
    }

    @Test
    void bandwidthIsLimited() throws IOException {
        int sizeBytes = 100_000;
        add("slow", "bandwidth", "upstream", Map.of("rate", 250L));
        try (var socket = connect()) {
            assertThat("100 KB at 250 KB/s", socket.echoMs(sizeBytes), greaterThanOrEqualTo(400.0));
            api.remove("p", "slow");
            double best = Double.MAX_VALUE;
            for (int i = 0; i < 10; i++) best = Math.min(best, socket.echoMs(sizeBytes));
            assertThat("without the limit", best, lessThan(400.0));
        }
    }

    @Test
    void aTimeoutOfZeroHoldsAllUntilItIsRemoved() throws IOException {
        try (var open = connect()) {
            open.roundTripMs("a");
            add("silent", "timeout", "downstream", Map.of("timeout", 0L));
            try (var fresh = connect()) {
                for (Client socket : List.of(open, fresh)) {
                    socket.send("b");
                    assertThrows(SocketTimeoutException.class, () -> socket.readWithin(300));
                }
                api.remove("p", "silent");
                open.isEnded();
                fresh.isEnded();
            }
        }
        try (var fresh = connect()) {
            fresh.roundTripMs("c");
        }
    }

    @Test
    void aTimeoutEndsConnectionsAfterIt() throws IOException {
        try (var open = connect()) {
            open.roundTripMs("a");
            long start = System.nanoTime();
            add("silent", "timeout", "upstream", Map.of("timeout", 250L));
            try (var fresh = connect()) {
                for (Client socket : List.of(open, fresh)) {
                    socket.isEnded();
                    assertThat(Client.msSince(start), greaterThanOrEqualTo(250.0));
                }
            }
        }
    }

    @Test
    void aPeerIsReset() throws IOException {
        add("reset", "reset_peer", "upstream", Map.of("timeout", 50L));
        try (var socket = connect()) {
            long start = System.nanoTime();
            socket.send("a");
            var met = assertThrows(SocketException.class, () -> socket.readWithin(20_000));
            assertThat(met.getMessage(), containsString("reset"));
            assertThat(Client.msSince(start), greaterThanOrEqualTo(50.0));
        }
    }

    @Test
    void aPeerThatIsConnectedAlreadyLosesItsConnectionToo() throws IOException {
        try (var socket = connect()) {
            socket.roundTripMs("a");
            add("reset", "reset_peer", "upstream", Map.of("timeout", 0L));
            socket.send("a");
            socket.isEnded();
        }
    }

    @Test
    void aDataLimitCountsFromItsAdditionAndThenCloses() throws IOException {
        try (var open = connect()) {
            open.roundTripMs("before");
            add("limit", "limit_data", "downstream", Map.of("bytes", 4L));
            open.roundTripMs("abc");
            api.remove("p", "limit");
            add("limit", "limit_data", "downstream", Map.of("bytes", 4L));
            open.roundTripMs("de");
            latency("other", "downstream", 1, 0);
            open.roundTripMs("fg");
            assertThat("closed without a further byte or a reset", open.readWithin(20_000), is(-1));
        }
        try (var fresh = connect()) {
            fresh.send("abcdef");
            fresh.reads("abcd");
            assertThat(fresh.readWithin(20_000), is(-1));
        }
    }

    @Test
    void noByteIsLostWhileToxicsComeAndGo() throws Exception {
        try (var socket = connect()) {
            socket.carriesAllWhile(() -> {
                for (int i = 0; i < 15; i++) {
                    latency("a", "upstream", 5, 5);
                    add("b", "bandwidth", "downstream", Map.of("rate", 20_000L));
                    add("c", "bandwidth", "upstream", Map.of("rate", 20_000L));
                    api.remove("p", "a");
                    latency("d", "downstream", 3, 0);
                    for (String toxic : List.of("b", "d", "c")) api.remove("p", toxic);
                }
            });
        }
    }
}
