package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import history.TraceEvent;
import history.TraceReplay;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import load.Generator;
import load.Machine;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.kafka.OneBroker;
import toxiproxy.EmbeddedToxiproxy;
import toxiproxy.ProxySpec;

/** Released members that no case calls still work for the programs of users. */
@Tag("long")
class ReleasedMembersTest {
    @TempDir
    private Path temp;

    @Test
    void aHeaderNeedsNoNewerComponentsAndNamesABrokenResult() {
        var h = Header.parse(
                Path.of("cases/999_test.java"),
                List.of("//DESCRIPTION d", "//MAIN X", "//DEPS ../lib/Casebook.java", "//SYSTEM none"));
        assertThat(
                new Header(
                        h.file(),
                        h.number(),
                        h.name(),
                        h.description(),
                        h.mainClass(),
                        h.system(),
                        h.needs(),
                        h.gate(),
                        h.tags(),
                        h.clauses(),
                        h.deps(),
                        h.timeoutSeconds(),
                        h.weight(),
                        h.memoryMib()),
                is(h));
        var result = Result.broken(h, "target", Verdict.ERROR, "why");
        assertThat(List.of(result.name(), result.description(), result.reason()), contains(h.name(), "d", "why"));
    }

    @Test
    void aRowNeedsNoShare() {
        assertThat(
                new Ledger.Row("a", "b", "c", "d", "e", true, List.of(), "F"),
                is(new Ledger.Row("a", "b", "c", "d", "e", true, List.of(), "F", 0)));
    }

    @Test
    void aGeneratorKeepsItsMachine() {
        var generator = new Generator(1, 1, new Histogram(3), 1, 1, 0, 1, 0, 0, 1, new Machine(2.5));
        assertThat(generator.machine().slowdown(), is(2.5));
        assertThat(generator.toString(), endsWith("took 2.5 times as long as they ran"));
    }

    @Test
    void aJudgementHasOutputFolderAndTime() {
        var judgement = TraceReplay.check(
                temp,
                List.of(TraceEvent.put("a", "w1", "e1", 1, 3)),
                2,
                3,
                TraceReplay.bundledTlc(),
                Duration.ofMinutes(2));
        assertThat(judgement.tlcOutput(), containsString("every event was replayed"));
        assertThat(judgement.folder(), is(temp));
        assertThat(judgement.took(), greaterThan(Duration.ZERO));
    }

    @Test
    void aProxyCountsEachDirection() throws Exception {
        var host = InetAddress.ofLiteral("127.0.0.1");
        try (var listener = new ServerSocket(0, 1, host);
                var proxy = new EmbeddedToxiproxy(0)) {
            proxy.populate(List.of(ProxySpec.of("p", "127.0.0.1:0", "127.0.0.1:" + listener.getLocalPort())));
            int port = URI.create("//" + proxy.proxies().get("p").listen()).getPort();
            try (var client = new Socket(host, port);
                    var server = listener.accept()) {
                client.getOutputStream().write(new byte[3]);
                server.getOutputStream().write(new byte[5]);
                server.getInputStream().skipNBytes(3);
                client.getInputStream().skipNBytes(5);
            }
            assertThat(List.of(proxy.receivedBytesUpstream("p"), proxy.receivedBytesDownstream("p")), contains(3L, 5L));
        }
    }

    @Test
    void aBrokerTellsWhereItRuns() {
        var result = TestCase.run(temp, c -> {
            Running broker = OneBroker.start(c, "broker");
            c.check("broker.names-its-log", broker.whereabouts(), hasItem(containsString("broker.log")));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
