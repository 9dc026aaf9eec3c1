package exchange;

import static kit.FailureKind.liveness;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import cluster.Node;
import com.google.common.net.HostAndPort;
import fault.BreakableNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Inconclusive;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The test plays both ends of a connection, so no process starts. */
class ExchangeVerdictTest {
    @TempDir
    private Path folder;

    private record Connection(Socket caller, Socket dependency) {
        static Connection open(Case c) throws IOException {
            var listener = c.closeAtEnd(new ServerSocket(0, 0, InetAddress.getLoopbackAddress()));
            var process = new Node(
                    "app", List.of(), List.of("true"), Map.of(), c.workspace().file("app.log"), c.trail());
            var node = new BreakableNode(c, process, () -> true);
            var proxy = HostAndPort.fromString(
                    Exchanges.of(c).between("app", () -> node, "store", "127.0.0.1:" + listener.getLocalPort()));
            return new Connection(
                    c.closeAtEnd(new Socket(proxy.getHost(), proxy.getPort())), c.closeAtEnd(listener.accept()));
        }

        boolean request() throws IOException {
            caller.getOutputStream().write(1);
            return dependency.getInputStream().read() == 1;
        }

        boolean answer() throws IOException {
            dependency.getOutputStream().write(1);
            return caller.getInputStream().read() == 1;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "untested,   9, INCONCLUSIVE, answer-lost:app:store:request_2:1",
        "broken-off, 9, INCONCLUSIVE, no witness",
        "starved,    9, INCONCLUSIVE, node.serves",
        "untested,   1, PASS,         3 hit",
        "late,       1, INCONCLUSIVE, order.is-quick",
        "late,       2, FAIL,         was lost",
        "assertion,  1, FAIL,         was lost",
        "at-close,   1, FAIL,         was lost"
    })
    void troubleAtOnePointIsNotDropped(String trouble, int times, Verdict verdict, String text) {
        var remaining = new AtomicInteger(times);
        Result result = TestCase.run(
                folder,
                c -> ExchangeSearch.of(c).faults(ExchangeFault.ANSWER_LOST).run(trial -> {
                    var connection = Connection.open(c);
                    var answered = new AtomicInteger();
                    trial.during(() -> {
                        while (answered.get() < 3 && connection.request() && connection.answer())
                            answered.incrementAndGet();
                    });
                    c.check("order.is-whole", true, is(true));
                    if (answered.get() == 1 && remaining.getAndDecrement() > 0) cause(c, trouble);
                }));
        assertThat(result.reason(), result.verdict(), is(verdict));
        assertThat(result.reason() + result.notes(), containsString(text));
    }

    private static void cause(Case c, String trouble) {
        switch (trouble) {
            case "untested" -> c.untested("the order was not done");
            case "broken-off" -> throw new Inconclusive("no witness");
            case "starved" -> TestCase.starve(c);
            case "late" -> c.check("order.is-quick", false, liveness(is(true)));
            case "at-close" -> c.closeAtEnd(() -> c.check("order.is-kept", false, is(true)));
            default -> throw new AssertionError("ordered twice");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWaitThatBeganEarlierIsBrokenToo(boolean subscribed) {
        Result result = TestCase.run(
                folder,
                c -> ExchangeSearch.of(c).faults(ExchangeFault.ANSWER_LOST).run(trial -> {
                    var worker = Connection.open(c);
                    c.require("worker.waits", worker.request() && (!subscribed || worker.answer()), is(true));
                    trial.during(() -> c.check("job.arrives", worker.answer(), is(true)));
                }));
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
        assertThat(result.notes().toString(), containsString("answer-lost:app:store:earlier_request_1:1"));
    }
}
