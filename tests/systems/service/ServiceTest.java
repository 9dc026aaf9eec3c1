package systems.service;

import static history.linear.Linearizable.linearizable;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.LossyDisks;
import history.models.Lock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.BootId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Any processes with ports are started, asked, broken and ended; one that cannot be started is told in a sentence. */
@Tag("long")
class ServiceTest {
    private static final String LOCKS = LockServer.class.getName();

    @TempDir
    Path temp;

    private Result run(Case.Body body) {
        return TestCase.run(temp, body);
    }

    private static Service locks(Case c) {
        return Service.of(c)
                .nodes(3)
                .command(n -> n.java(LOCKS, n.address(), n.peer(1)))
                .ready(n -> n.get("/").status() == 200);
    }

    private static Service shell(Case c, String script) {
        return Service.of(c).command(n -> List.of("sh", "-c", script)).ready(ServiceNode::isAlive);
    }

    private static int status(ServiceNode node) {
        return node.put("/" + node.name() + "?it", "").status();
    }

    @Test
    void aNodeThatIsCutOffFindsNoOther() {
        Result result = run(c -> {
            var locks = locks(c).start();
            try (var cut = locks.network().isolate(2)) {
                c.check("cut.node-2-finds-no-keeper", status(locks.node(2)), is(503));
                c.check("cut.node-3-does", status(locks.node(3)), is(200));
            }
            c.check("healed.node-2-does", status(locks.node(2)), is(200));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.faults().getFirst().witness(), containsString("refuse"));
    }

    @Test
    void nodesOfSeveralServicesAreCutOffFromEachOther() {
        Result result = run(c -> {
            var keeper = Service.of(c, "keeper")
                    .command(n -> n.java(LOCKS, n.address(), n.address()))
                    .start()
                    .node(1);
            var api = Service.of(c, "api")
                    .command(n -> n.java(LOCKS, n.address(), n.to(keeper)))
                    .start();
            c.check("whole.is-kept", status(api.node(1)), is(200));
            try (var cut = api.network().isolate(1)) {
                c.check("cut.is-unknown", status(api.node(1)), is(503));
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.nodes().stream().map(Result.NodeResult::id).toList(), containsInAnyOrder("keeper", "api"));
    }

    /** Each fault brings its own proof: without one the case would be inconclusive. */
    @Test
    void aNodeLosesPowerAndItsDiskRunsFull() {
        Result result = run(c -> {
            var node = shell(c, "while :; do echo >>data || echo refused; sleep 0.05; done")
                    .onLossyDisks()
                    .start()
                    .node(1);
            var disk = LossyDisks.of(c, node.name());
            c.requireWithin(
                    Duration.ofSeconds(30), "it.writes", () -> disk.activity().writes(), greaterThan(0L));
            try (var full = node.fillDisk()) {
                c.checkWithin(
                        Duration.ofSeconds(30), "full.refuses", node.process()::logTail, containsString("refused"));
                c.check("full.it-still-runs", node.isAlive(), is(true));
            }
            node.losePower();
            node.start();
        });
        assertThat(result.reason(), result.verdict(), is(oneOf(Verdict.PASS, Verdict.SKIP))); // without FUSE
        assertThat(result.faults().size(), is(result.verdict() == Verdict.PASS ? 2 : 0));
    }

    @Test
    void aPowerLossChangesTheBootIdAndAKillDoesNot() {
        assumeTrue(BootId.unavailable().isEmpty(), "needs user namespaces");
        Result result = run(c -> {
            var node = shell(c, "echo >data; cat " + BootId.file() + "; exec sleep 60")
                    .onLossyDisks()
                    .start()
                    .node(1);
            for (Runnable fault : List.<Runnable>of(node::kill, node::losePower)) {
                int starts = c.faults().size() + 1;
                c.requireWithin(Duration.ofSeconds(30), "it.starts", () -> lines(node.log()), hasSize(starts));
                fault.run();
                node.start();
            }
            c.requireWithin(Duration.ofSeconds(30), "it.starts", () -> lines(node.log()), hasSize(3));
            List<String> ids = lines(node.log());
            c.check("kill.keeps-the-id", ids.get(1), is(ids.get(0)));
            c.check("power-loss.changes-it", ids.get(2), not(ids.get(0)));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void allNodesBeginAsTheOlderReleaseAndAreChangedOneByOne() throws Exception {
        List<String> releases = new ArrayList<>();
        for (String name : List.of("new", "old")) {
            Path program = Files.writeString(temp.resolve(name), "#!/bin/sh\necho $0 >>ran\nsleep 60\n:\n");
            assertThat(program.toFile().setExecutable(true), is(true));
            releases.add(program.toString());
        }
        List<String> flags = List.of("--binary", releases.get(0), "--old-binary", releases.get(1));
        Result result = TestCase.run(temp, flags, c -> {
            var node = Service.of(c)
                    .command(n -> List.of(n.program("server")))
                    .ready(ServiceNode::isAlive)
                    .upgradable()
                    .start()
                    .node(1);
            Path ran = c.workspace().dataFolder().resolve("node/ran");
            c.requireWithin(
                    Duration.ofSeconds(30), "old.ran", () -> ran.toFile().length(), greaterThan(0L));
            node.upgrade();
            c.checkWithin(
                    Duration.ofSeconds(30),
                    "both.ran",
                    () -> lines(ran),
                    is(List.of(releases.get(1), releases.get(0))));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aStepAfterTheFirstStartIsTakenOnce() {
        Result result = run(c -> {
            var steps = new AtomicInteger();
            var node = shell(c, "exec sleep 60")
                    .first(cluster -> {
                        c.check(
                                "step.runs-a-program",
                                cluster.node(1).run("echo", "hello").text(),
                                is("hello\n"));
                        steps.incrementAndGet();
                    })
                    .start()
                    .node(1);
            node.kill();
            node.start();
            c.check("step.is-taken-once", steps.get(), is(1));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void whatItWritesBesideItselfGoesWithTheCase() {
        String script = "touch here \"$TMPDIR/there\"; exec sleep 60";
        Result result = run(c -> shell(c, script).start());
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(Files.exists(Path.of("here")), is(false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ends | node exited with code 3; its last log lines: | reading ends
        silent | last seen: it is not ready; one that needs longer gets it by startsWithin() | reading silent
        elsewhere | and not where its command line has to send it: address() is 127.0.0.1: | node listens on port\
        """)
    void aServerThatDoesNotServeIsToldWhy(String fault, String reason, String more) {
        Result result = run(c -> Service.of(c)
                .command(n -> n.java(OddServer.class.getName(), fault, n.address()))
                .ready(n -> !fault.equals("silent") && n.accepts())
                .startsWithin(Duration.ofSeconds(3))
                .start());
        assertThat(result.reason(), allOf(containsString(reason), containsString(more)));
        assertThat(result.verdict(), is(Verdict.ERROR));
    }

    @Test
    void theNextServiceOfANameBeginsWithNothing() {
        String script =
                "test ! -e here && test ! -e \"$TMPDIR/there\" && touch here \"$TMPDIR/there\" && exec sleep 60";
        Result result = run(c -> {
            shell(c, script).start().close();
            shell(c, script).start().pass(Duration.ofMillis(500));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void theNextServiceOfANameHasLinksOfItsOwn() {
        Result result = run(c -> {
            locks(c).start().close();
            var locks = locks(c).start();
            c.check("whole.node-2-finds-the-keeper", status(locks.node(2)), is(200));
            try (var cut = locks.network().isolate(2)) {
                c.check("cut.node-2-finds-none", status(locks.node(2)), is(503));
            }
            c.check("links.lead-to-running-nodes", locks.links().all().size(), is(2));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void twoServicesOfANameAtOnceAreToldApart() {
        Result result = run(c -> {
            locks(c).start();
            locks(c).start();
        });
        assertThat(
                result.reason(),
                is("a service called \"node\" is already running: "
                        + "give this one another name, as in Service.of(c, \"second\")"));
        assertThat(result.verdict(), is(Verdict.ERROR));
    }

    @Test
    void aProgramThatIsNotThereIsNamed() throws Exception {
        assertThat(
                run(c -> Service.of(c).command(n -> List.of("no-such-server")).start())
                        .reason(),
                startsWith("cannot start node: there is no program no-such-server, neither on the PATH nor beside"));
        assertThat(
                run(c -> Service.of(c).command(n -> List.of(temp.toString())).start())
                        .reason(),
                startsWith("cannot start node: there is no program " + temp));
        Path text = Files.writeString(temp.resolve("server.sh"), "exit 0");
        assertThat(
                run(c -> Service.of(c).command(n -> List.of(text.toString())).start())
                        .reason(),
                endsWith("is not executable: chmod +x, or name its interpreter first"));
    }

    @Test
    void aServerThatDiesLaterIsAFinding() {
        Result result = run(c -> shell(c, "sleep 0.5; exit 7").start().pass(Duration.ofSeconds(5)));
        assertThat(result.verdict(), is(Verdict.FAIL));
        assertThat(result.reason(), containsString("node exited with code 7"));
    }

    @Test
    void clientsThatWereNeverAnsweredProveNothing() {
        Result result = run(c -> {
            var locks = shell(c, "exec sleep 60").start();
            var held = locks.judgedBy(new Lock());
            var take = new Lock.Take("l", "c");
            locks.clients(
                    1, (node, i) -> held.ask(node, take, () -> node.get("/").either(200, 409)));
            locks.pass(Duration.ofMillis(200));
            c.check("lock.held-by-one", held.judge(), linearizable());
        });
        assertThat(result.reason(), startsWith("no client ever finished a turn; the last one ended by http.NoAnswer"));
        assertThat(result.reason(), containsString("refused"));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
    }
}
