package systems.service;

import static history.linear.Linearizable.linearizable;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import history.models.Register;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service passes only on evidence. Most servers here are simulated by the clients' requests. */
class VacuousPassTest {
    private static final Register.Ask WRITE = new Register.Write("r", "a");
    private static final Register.Ask READ = new Register.Read("r");

    @TempDir
    Path temp;

    private static ServiceCluster idle(Case c) {
        return Service.of(c)
                .command(n -> List.of("sleep", "600"))
                .ready(ServiceNode::isAlive)
                .startsWithin(Duration.ofSeconds(2))
                .start();
    }

    private void assertEnds(Verdict verdict, String reason, Case.Body body) {
        Result result = TestCase.run(temp, body);
        assertThat(result.verdict() + " " + result.reason(), allOf(startsWith(verdict.name()), containsString(reason)));
    }

    /** Starts a client, and returns when it has begun its second turn. */
    private static void work(ServiceCluster service, ServiceClients.Turn turn) throws InterruptedException {
        var turns = new CountDownLatch(2);
        service.clients(1, (node, i) -> {
            turns.countDown();
            turn.take(node, i);
        });
        turns.await();
    }

    @Test
    void failedWritesAreReportedWithCountsAndError() {
        assertEnds(
                Verdict.INCONCLUSIVE,
                "no write was acknowledged (2 requests, 0 acknowledged writes, 1 successful"
                        + " observations); most frequent error (1 times): unknown: java.io.IOException: full",
                c -> {
                    var service = idle(c);
                    var value = service.judgedBy(new Register());
                    Unchecked.quietly(() -> value.ask(service.node(1), WRITE, () -> {
                        throw new IOException("full");
                    }));
                    value.ask(service.node(1), READ, () -> null);
                    c.check("value.is-fresh", value.judge(), linearizable());
                });
    }

    @ParameterizedTest
    @CsvSource({"false, no write was read back", "true, nothing was observed after the last fault"})
    void writesMustBeReadAfterTheLastFault(boolean readsBefore, String reason) {
        assertEnds(Verdict.INCONCLUSIVE, reason, c -> {
            var service = idle(c);
            var value = service.judgedBy(new Register());
            value.ask(service.node(1), WRITE, () -> true);
            if (readsBefore) value.ask(service.node(1), READ, () -> "a");
            service.node(1).restart();
            c.check("value.is-fresh", value.judge(), linearizable());
        });
    }

    @ParameterizedTest
    @CsvSource({"false, no write was acknowledged", "true, no write was read back"})
    void anEmptyListIsNoEvidence(boolean acknowledged, String reason) {
        assertEnds(Verdict.INCONCLUSIVE, reason, c -> {
            var sent = SentValues.of(c);
            sent.send(idle(c).node(1), _ -> acknowledged);
            c.check("values.in-order", List.<String>of(), allOf(hasSize(0), sent.comeOnceAndInOrder()));
        });
    }

    @ParameterizedTest
    @CsvSource({"true, PASS, null", "false, FAIL, service.serves-after-faults"})
    void writesMustSucceedAgainAfterARestart(boolean recovers, Verdict verdict, String reason) {
        assertEnds(verdict, reason, c -> {
            var service = idle(c);
            var value = service.judgedBy(new Register());
            work(service, (node, _) -> {
                Unchecked.quietly(() -> value.ask(node, WRITE, () -> {
                    if (recovers || c.faults().isEmpty()) return true;
                    throw new NullPointerException("the server hung up"); // after a fault, a failed request
                }));
                value.ask(node, READ, () -> "a");
            });
            service.node(1).restart();
            c.check("value.is-fresh", value.judge(), linearizable());
        });
    }

    @Test
    void aSumThatStaysBecauseEveryTransferFailedProvesNothing() {
        assertEnds(Verdict.INCONCLUSIVE, "the HTTP writes to node tested nothing", c -> {
            work(
                    idle(c),
                    (node, _) -> node.http().post("/transfer", new byte[0]).attempt());
            c.check("sum.stays", List.of(100, 200), SumIs.sumIs(300));
        });
    }

    @Test
    void errorsOfClientsReachTheVerdict() {
        Map<Verdict, Case.Body> errors = Map.of(
                Verdict.FAIL, _ -> assertThat(1, is(2)),
                Verdict.INCONCLUSIVE, c -> c.witness("work", 1, is(2)),
                Verdict.ERROR,
                        _ -> {
                            throw new NullPointerException();
                        });
        errors.forEach((verdict, error) -> assertEnds(verdict, "client", c -> {
            var turns = new AtomicInteger();
            work(idle(c), (_, _) -> {
                if (turns.incrementAndGet() > 1) error.run(c);
            });
        }));
    }

    @Test
    void aMissingWitnessInAnUnreadFutureReachesTheVerdict() {
        assertEnds(Verdict.INCONCLUSIVE, "work: expected", c -> {
            Thread.startVirtualThread(new FutureTask<>(() -> c.witness("work", 1, is(2)), null))
                    .join();
            c.check("it.holds", 1, is(1));
        });
    }

    @Test
    void nodesNeverGetTheFilesOfTheUser() throws IOException {
        Path beside = Files.createDirectory(temp.resolve("case"));
        Path node = temp.resolve("node1");
        List<String> line = List.of("server.py", "orders.db", "app.conf");
        for (String name : line) Files.writeString(beside.resolve(name), "include more.conf; data orders.db");
        Files.writeString(beside.resolve("more.conf"), "include app.conf");
        assertEnds(
                Verdict.PASS,
                "",
                c -> c.check(
                        "line.is-resolved",
                        new CaseFiles(c, beside, node, Path::toString).resolve(line),
                        is(List.of(beside + "/server.py", "orders.db", node + "/app.conf"))));
        assertThat(Set.of(node.toFile().list()), is(Set.of("app.conf", "more.conf")));
    }
}
