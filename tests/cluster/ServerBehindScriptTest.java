package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.SetupError;
import kit.TestTrail;
import kit.cleanup.CaseLeftovers;
import kit.os.ProcessTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** People start servers by scripts without exec, and some go on in the background: what is done to the node is done to the server. */
class ServerBehindScriptTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    Path temp;

    /** A server that ends by SIGTERM with an exit code of its own. */
    static final class Listening {
        private Listening() {}

        public static void main(String[] args) throws Exception {
            Runtime.getRuntime()
                    .addShutdownHook(new Thread(() -> Runtime.getRuntime().halt(23)));
            try (var server = new ServerSocket()) {
                server.bind(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[0])));
                while (true) server.accept().close();
            }
        }
    }

    /** @param script in which SERVER stands for the server's command line */
    private Node node(Port port, String script) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = Listening.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        String server = "'" + java + "' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp '" + classes + "' '"
                + Listening.class.getName() + "' " + port.number();
        return new Node(
                "n1",
                List.of(port),
                List.of("sh", "-c", script.replace("SERVER", server)),
                Map.of(),
                temp.resolve("n1.log"),
                TestTrail.in(temp));
    }

    /** Starts it and returns the server's own pid. */
    private static long served(Node node) {
        node.start();
        return Wait.until(
                "it listens",
                LIMIT,
                node::requireAlive,
                () -> Port.answers(node.address(), Duration.ofSeconds(1))
                        ? Wait.Seen.done(node.pid())
                        : Wait.Seen.notYet("nobody"));
    }

    private static String nameOf(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(p -> p.info().command())
                .map(c -> Path.of(c).getFileName().toString())
                .orElse("none");
    }

    @Test
    void aSignalIsForTheServerAndItsExitCodeCounts() {
        try (var port = Port.free();
                var node = node(port, "SERVER; exit $?")) {
            long server = served(node);
            assertThat(nameOf(server), is("java"));
            node.pause();
            assertThat(
                    Wait.until(
                            "it is stopped",
                            LIMIT,
                            () -> {},
                            () -> ProcessTable.state(server).equals("T") ? Wait.Seen.done("T") : Wait.Seen.notYet("")),
                    is("T"));
            node.stop();
            assertThat(node.exitCode(), is(23));
            long next = served(node);
            node.kill();
            assertThat(List.of(ProcessTable.state(server), ProcessTable.state(next)), everyItem(is(ProcessTable.GONE)));
        }
    }

    @Test
    void aServerInTheBackgroundIsTheNode() {
        try (var port = Port.free();
                var node = node(port, "setsid SERVER & exit 0")) {
            long server = served(node);
            assertThat(
                    List.of(node.isAlive(), node.endedByItself(), nameOf(server).equals("java")),
                    is(List.of(true, false, true)));
            node.kill();
            assertThat(ProcessTable.state(server), is(ProcessTable.GONE));
            assertThat(node.isAlive(), is(false));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChildForkedJustBeforeTheSignalEndsToo(boolean forcibly) {
        for (int steps = 0; steps < 10_000; steps += 250) {
            String script = forkingAfter(steps);
            try (var port = Port.free();
                    var node = node(port, script)) {
                node.start();
                if (forcibly) node.kill();
                else node.stop();
                assertThat(script, CaseLeftovers.processes(), is(empty()));
            }
        }
    }

    /** PostgreSQL's children overwrite their environment, so that only their parent leads to them. */
    @Test
    void aKillReachesNewChildrenThatHideTheirEnvironment() {
        String mark = "FORKED_BY=" + ProcessHandle.current().pid() + ".";
        try (var port = Port.free();
                var node = node(port, "for i in $(seq 300); do env -i " + mark + " sleep 20 & done; wait")) {
            node.start();
            var script = ProcessHandle.of(node.incarnation()).orElseThrow();
            Wait.until(
                    "it forks",
                    LIMIT,
                    () -> {},
                    () -> Wait.Seen.when(ProcessTable.withDescendants(script).size() > 3, "no"));
            node.kill();
            assertThat(ProcessTable.startedWith(mark), is(empty()));
        } finally {
            ProcessTable.startedWith(mark).forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    void aChildForkedJustBeforeAPauseIsStoppedToo() {
        for (int steps = 0; steps < 10_000; steps += 250) {
            try (var port = Port.free();
                    var node = node(port, forkingAfter(steps))) {
                node.start();
                var script = ProcessHandle.of(node.pid()).orElseThrow();
                // at least one round has a child to check, however the races go
                if (steps == 0)
                    Wait.until(
                            "it has forked",
                            LIMIT,
                            () -> {},
                            () -> Wait.Seen.when(script.children().findAny().isPresent(), "no child"));
                node.pause();
                Wait.until(
                        "its children are stopped",
                        LIMIT,
                        () -> {},
                        () -> Wait.Seen.when(
                                script.children()
                                        .allMatch(child ->
                                                ProcessTable.state(child.pid()).equals("T")),
                                "one runs"));
                node.kill();
            }
        }
    }

    /** A script that is alone at first. With a growing delay, some forks fall between the listing and the signal. */
    private static String forkingAfter(int steps) {
        return "i=0; while [ $i -lt " + steps + " ]; do i=$((i+1)); done; sleep 60; true";
    }

    /** As one in a container, of which only the client is a process of ours. */
    @Test
    void aServerThatNoSignalReachesIsNotCalledDead() throws Exception {
        try (var port = Port.free();
                var node = node(port, "sleep 60");
                var elsewhere = new ServerSocket()) {
            node.start();
            elsewhere.bind(new InetSocketAddress("127.0.0.1", port.number()));
            assertThat(
                    assertThrows(SetupError.class, node::kill).getMessage(),
                    containsString("a process still listens on 127.0.0.1:" + port.number()));
        }
    }
}
