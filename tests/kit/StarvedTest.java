package kit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kit.FailureKind.safety;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import cluster.Wait;
import history.Append;
import http.Http;
import http.NoAnswer;
import http.Reply;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpHeaders;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kit.os.CpuTime.Spent;
import kit.verdict.RequestOutcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On a starved machine a missed time proves nothing, and a wrong answer all that it ever did. */
class StarvedTest {
    @TempDir
    Path folder;

    private Result on(double slowdown, Case.Body body) {
        return TestCase.run(folder, List.of(), slowdown, body);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        back.same-leader      | 2                                              | INCONCLUSIVE
        latency.slowest-put-ms | 5200                                          | INCONCLUSIVE
        search.finds-a-rate   | 0.0                                            | INCONCLUSIVE
        steady.goals-are-kept | p99<50ms is missed: 80 ms                      | INCONCLUSIVE
        strike.errors-are-few | 12                                             | INCONCLUSIVE
        get.value             | unknown: no answer within 5000 ms              | FAIL
        load.nothing-failed   | 3                                              | INCONCLUSIVE
        topic.is-served       | UNKNOWN_TOPIC_OR_PARTITION                     | FAIL
        get.value             | errors.TimeoutException: waited 20 s until     | FAIL
        join.is-refused       | runs on                                        | INCONCLUSIVE
        zeros.is-refused      | silence                                        | INCONCLUSIVE
        get.last-value        | value 503                                      | FAIL
        members.all-there     | 2 of 3                                         | FAIL\
        """)
    void onlyWhatTimeExplainsIsUndecided(String check, String got, Verdict starved) {
        Case.Body body = c -> c.check(check, got, is("as it should be"));
        assertThat(on(1, body).verdict(), is(Verdict.FAIL));
        assertThat(on(5, body).verdict(), is(starved));
    }

    @Test
    void theResultOfAFailedRequestIsUndecidedWhateverItsText() {
        for (Object result : List.of("any words", List.of("acked", "any words"), 503, Append.Outcome.UNKNOWN)) {
            Case.Body body = c -> {
                c.trail().failed(RequestOutcome.UNAVAILABLE, "put -> busy", "any words", 503);
                c.check("put.is-acked", result, is("acked"));
            };
            assertThat(on(1, body).verdict(), is(Verdict.FAIL));
            assertThat(on(1, body).sawWrongResult(), is(false));
            assertThat(on(5, body).conditions().starved(), is(true));
        }
    }

    @Test
    void aSafetyFailureCountsAfterAnyTimeOut() {
        Result result = on(8, c -> {
            timesOut(c);
            c.checkWithin(Duration.ZERO, "node.follows", () -> false, is(true));
            c.check("none.lost", 1, safety(is(0)));
        });
        assertThat(result.verdict() + " " + result.reason(), is("FAIL 999/none.lost"));
    }

    @Test
    void timeOutsOfABackgroundWorkloadExcuseNothing() {
        Result result = on(8, c -> {
            Thread.startVirtualThread(ClientThreads.workload(() -> timesOut(c))).join();
            c.check("get.last-value", "old", is("new"));
        });
        assertThat(result.verdict(), is(Verdict.FAIL));
    }

    @Test
    void aCaseThatStopsByItIsInconclusive() {
        Result result = on(5, c -> c.require("back.same-leader", 2, is(1)));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(
                result.reason(),
                allOf(
                        containsString("999/back.same-leader: expected is <1>, got was <2>"),
                        containsString("CPU starvation")));
        assertThat(result.notes(), hasItem(containsString("slowed the servers down up to 5 times")));
    }

    @Test
    void whatDidNotComeWithinItsLimitIsUndecided() {
        Case.Body body = c -> c.checkWithin(Duration.ZERO, "node.follows", () -> "not yet", is("follows"));
        assertThat(on(1, body).verdict(), is(Verdict.FAIL));
        assertThat(on(5, body).verdict(), is(Verdict.INCONCLUSIVE));
    }

    @Test
    void aSetUpThatTookTooLongIsUndecided() {
        Case.Body late = c -> Wait.until("node1 serves", Duration.ZERO, () -> {}, () -> Wait.Seen.notYet("not ready"));
        Case.Body missing = c -> {
            throw new SetupError("there is no program locks");
        };
        assertThat(on(1, late).verdict(), is(Verdict.ERROR));
        assertThat(on(5, late).verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(on(5, missing).verdict(), is(Verdict.ERROR));
    }

    @Test
    void aWrongAnswerOutweighsALateOne() {
        Result result = on(5, c -> {
            c.check("back.same-leader", 2, is(1));
            c.check("get.last-value", "old", is("new"));
        });
        assertThat(result.verdict(), is(Verdict.FAIL));
        assertThat(result.reason(), is("999/get.last-value"));
    }

    @Test
    void whatFollowsAnUnansweredWriteIsUndecidedAndWhatCameBeforeIsNot() {
        Case.Body unanswered = c -> {
            c.check("set.acks", systems.kv.Answer.unknown("reset"), is(systems.kv.Answer.ok()));
            c.check("get.last-value", "absent", is("new"));
        };
        assertThat(on(1, unanswered).reason(), is("999/set.acks, 999/get.last-value"));
        assertThat(on(5, unanswered).verdict(), is(Verdict.INCONCLUSIVE));
        Result wrongBefore = on(5, c -> {
            c.check("get.first-value", "absent", is("old"));
            unanswered.run(c);
        });
        assertThat(wrongBefore.reason(), is("999/get.first-value"));
    }

    @Test
    void aCountIsUndecidedWhereARequestOfItsStepTimedOut() {
        Case.Body body = c -> c.step("writes", () -> {
            Together.atOnce(2, _ -> timesOut(c));
            c.setUp(() -> {});
            c.check("writes.all-there", 38, is(40));
        });
        assertThat(on(1, body).verdict(), is(Verdict.FAIL));
        assertThat(on(5, body).verdict(), is(Verdict.INCONCLUSIVE));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        504, gateway,         INCONCLUSIVE
        500, write timed out, FAIL
        500, ask the leader,  FAIL
        200, timeout=5,       FAIL\
        """)
    void aTimeOutInTheServerCountsByItsStatusAlone(int status, String said, Verdict starved) {
        var headers = HttpHeaders.of(Map.of("content-type", List.of("text/plain")), (_, _) -> true);
        var reply = new Reply("PUT /deadline", status, headers, said.getBytes(UTF_8), 1);
        assertThat(
                on(5, c -> {
                            c.trail().answered("n1", reply);
                            c.check("writes.all-there", 38, is(40));
                        })
                        .verdict(),
                is(starved));
    }

    @Test
    void requestsOfASetUpOrAnEarlierStepExplainNothing() {
        Result result = on(5, c -> {
            c.step("a node is down", () -> timesOut(c));
            c.step("it is back", () -> {
                c.settingUp(() -> timesOut(c));
                c.check("writes.all-there", 38, is(40));
            });
        });
        assertThat(result.verdict(), is(Verdict.FAIL));
    }

    /** Asks a port that takes connections and never answers. */
    private static NoAnswer timesOut(Case c) {
        var silent = c.closeAtEnd(Unchecked.get(() -> new ServerSocket(0, 1, InetAddress.getLoopbackAddress())));
        try (var http = new Http("n1", "http://127.0.0.1:" + silent.getLocalPort(), Duration.ofMillis(20), c.trail())) {
            return assertThrows(NoAnswer.class, () -> http.get("/k").send());
        }
    }

    /** Threads that wait for each other alone on a machine are as fast as they can be there. */
    @Test
    void slownessIsWhatOthersTake() {
        assertThat(Processors.slowdown(new Spent(2, 6), 1, 2), is(1.0));
        assertThat(Processors.slowdown(new Spent(0.5, 1.5), 1, 2), is(4.0));
        assertThat(Processors.slowdown(new Spent(0.1, 0), 1, 2), is(1.0));
        assertThat("a short wait", Processors.slowdown(new Spent(0.01, 0.05), 1, 2), is(1.0));
        assertThat("a burst of its own", Processors.slowdown(new Spent(0.4, 1.6), 1, 0.4), is(1.0));
        assertThat("idle", Processors.slowdown(new Spent(0.001, 0.1), 1, 2), is(1.0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 1 1 1     | 3000
        8 8 1 1 1 1 | 3000
        1 4 1 1     | 2437
        4 4 4 4     | 750
        40 40       | 375\
        """)
    void aSlowSecondExcusesOnlyItself(String slowdowns, long quietMs) {
        var periods = new ArrayDeque<>(
                Stream.of(slowdowns.split(" ")).map(Double::valueOf).toList());
        assertThat(Processors.unstretched(Duration.ofSeconds(3), periods).toMillis(), is(quietMs));
    }

    @ParameterizedTest
    @CsvSource({"stop.ends-in-time-ms, 1, FAIL", "stop.ends-in-time-ms, 3, PASS", "get.last-value, 3, FAIL"})
    void aPassWithinAStretchedBoundOutdatesNoLedgerRow(String check, int slowdown, Verdict verdict) throws IOException {
        Files.writeString(
                folder.resolve("Mine.ledger.yaml"),
                "rows: [{check: 999/" + check + ", clause: K4, seen: it, since: '1', reproduce: it}]");
        List<String> flags = List.of("--driver", folder.resolve("Mine.java").toString());
        assertThat(
                TestCase.run(folder, flags, slowdown, c -> c.check(check, 1, is(1)))
                        .verdict(),
                is(verdict));
    }
}
