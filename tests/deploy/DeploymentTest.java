package deploy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import cluster.Port;
import fault.BreakableNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kit.Case;
import kit.Patience;
import kit.Result;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import kit.os.ProcessTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import systems.service.Service;
import systems.service.ServiceNode;

/** The shapes that a deployment can have. */
class DeploymentTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    private Path folder;

    private void passes(Case.Body body) {
        Result result = TestCase.run(folder, body);
        assertThat(result.reason() + result.checksWith(Verdict.FAIL), result.verdict(), is(Verdict.PASS));
    }

    private static List<String> shell(String script) {
        return List.of("sh", "-c", script + "; exec sleep 900");
    }

    private static List<String> log(BreakableNode node) {
        return Unchecked.get(() -> Files.readAllLines(node.process().log()));
    }

    @Test
    void aSpecAloneGivesNodesThatServeAndCanBeBroken() {
        passes(c -> {
            var deployment = Deployment.local(c);
            deployment.add(
                    "web",
                    node -> Launch.of(List.of(
                                    "python3",
                                    "-m",
                                    "http.server",
                                    "-b",
                                    "127.0.0.1",
                                    "" + node.portOf(NodeContext.CLIENT_PORT)))
                            .inNodeFolder());
            deployment.start().node(1).kill();
            c.check("killed.is-silent", Port.answers(deployment.context(1).address(), LIMIT), is(false));
            c.check("started.serves", deployment.start().node(1).isReady(), is(true));
        });
    }

    @Test
    void aRestartHasItsOwnCommand() {
        passes(c -> {
            var node = Service.of(c)
                    .command(_ -> shell("echo bootstrap"))
                    .restartCommand(_ -> shell("echo rejoin"))
                    .ready(n -> !log(n).isEmpty())
                    .start()
                    .node(1);
            node.restart();
            c.checkWithin(LIMIT, "starts.differ", () -> log(node), contains("bootstrap", "rejoin"));
        });
    }

    @Test
    void nodesHaveRolesAndCanBeAddedLater() {
        passes(c -> {
            var cluster = Service.of(c)
                    .nodes("storage", 11)
                    .nodes("router", 1)
                    .command(n -> shell("echo " + n.role() + " "
                            + (n.role().equals("router") ? n.peers("storage").size() : 0)))
                    .ready(n -> !log(n).isEmpty())
                    .start();
            c.check("added.knows-its-peers", log(cluster.addNode()), contains("router 11"));
            c.check("roles.have-nodes", cluster.deployment().ids("router"), contains(12, 13));
            c.check("added.has-links", cluster.network().linksAround(List.of(13)), hasSize(11));
        });
    }

    private static ServiceNode withSidecar(Case c) {
        return Service.of(c)
                .command(_ -> shell(":"))
                .sidecar(_ -> shell("echo $$"))
                .ready(n -> !log(n).isEmpty())
                .start()
                .node(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSidecarMeetsTheFaultsOfItsNode(boolean gracefully) {
        passes(c -> {
            var node = withSidecar(c);
            long pid = Long.parseLong(log(node).getFirst());
            try (var _ = node.pause()) {
                c.checkWithin(LIMIT, "sidecar.is-paused", () -> ProcessTable.state(pid), is("T"));
            }
            if (gracefully) node.shutDown();
            else node.kill();
            c.checkWithin(LIMIT, "sidecar.is-gone", () -> ProcessTable.state(pid), is(ProcessTable.GONE));
            c.check("stop.needs-no-kill", node.endedInTime(), is(gracefully));
        });
    }

    @Test
    void aSidecarThatCrashesFailsTheCase() {
        Result result = TestCase.run(folder, c -> {
            var node = withSidecar(c);
            ProcessHandle.of(Long.parseLong(log(node).getFirst())).orElseThrow().destroyForcibly();
            Patience.lastWhile(runs -> runs, LIMIT, node::runs);
        });
        assertThat(result.reason(), containsString("cluster.no-node-ends-by-itself"));
    }

    @Test
    void aServerThatRefusesRootRunsAsAnotherUserAndCanWrite() {
        passes(c -> {
            var node = Service.of(c)
                    .refusesRoot()
                    .command(_ -> shell("touch file \"$TMPDIR/file\" && id -u"))
                    .ready(n -> !log(n).isEmpty())
                    .start()
                    .node(1);
            c.check("user.is-not-root", log(node), contains(matchesPattern("[1-9]\\d*")));
        });
    }

    @Test
    void aSecondDeploymentDoesNotFindTheDataOfTheFirst() {
        passes(c -> c.check(
                "folders.differ",
                Deployment.local(c).folder("n1"),
                not(Deployment.local(c).folder("n1"))));
    }
}
