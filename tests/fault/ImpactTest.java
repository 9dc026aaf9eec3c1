package fault;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.OperatingSystem;
import kit.os.Sockets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.service.Service;
import systems.service.ServiceCluster;
import systems.service.ServiceNode;

/** A fault that leaves the server untouched gives no PASS. The same fault on an ordinary server does. */
@Tag("long")
class ImpactTest {
    /** Runs a statement for each GET. {@code peer} is the link to node 1, and {@code direct} its own address. */
    private static final String SERVER = """
        import http.server, os, socket, subprocess, sys, time
        port, peer, direct, statement = sys.argv[1:]
        kept = []
        def dial(address): return socket.create_connection(tuple(address.split(':')))
        def store(path):
            with open(path, 'ab', 0) as file: file.write(b'x'); os.fsync(file.fileno())
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                try: self.path == '/work' and exec(statement)
                except OSError: pass
                self.send_response(200); self.end_headers()
        http.server.ThreadingHTTPServer(('127.0.0.1', int(port)), Handler).serve_forever()
        """;

    /** With {@code late}, the second worker listens once the first has ended, and before the first one's replacement. */
    private static final String SUPERVISOR = """
        import os, signal, socket, sys, time
        port, count, late = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3] == 'late'
        workers, forks = set(), 0
        first_ended, held_by_first = os.pipe()
        awaited = [signal.SIGTERM, signal.SIGCHLD]  # a handler could run while the set of workers is out of date
        signal.pthread_sigmask(signal.SIG_BLOCK, awaited)
        while True:
            while len(workers) < count:
                pid, forks = os.fork(), forks + 1
                if not pid:
                    signal.pthread_sigmask(signal.SIG_UNBLOCK, awaited)
                    if late: os.read(first_ended, 1) if forks == 2 else time.sleep(0.5)
                    listener = socket.create_server(('127.0.0.1', port), reuse_port=True)
                    while True: listener.accept()
                if forks == 1: os.close(held_by_first)
                workers.add(pid)
            if signal.sigwait(awaited) == signal.SIGTERM: break
            workers -= {pid for pid in workers if os.waitpid(pid, os.WNOHANG)[0]}
        for pid in workers: os.kill(pid, signal.SIGKILL)
        """;

    @TempDir
    Path temp;

    /** The reason is null for a PASS. */
    private void assertMiss(String reason, Case.Body body) {
        assumeTrue(OperatingSystem.onPath("python3").isPresent(), "no python3 on the PATH");
        Result result = TestCase.run(temp, body);
        assumeTrue(result.verdict() != Verdict.SKIP, result.reason());
        assertThat(result.reason(), result.verdict(), is(reason == null ? Verdict.PASS : Verdict.INCONCLUSIVE));
        if (reason != null) assertThat(result.reason(), containsString(reason));
        assertThat("counted as applied", !result.conditions().appliedFaults().isEmpty(), is(reason == null));
    }

    private static Service running(Case c, String statement) {
        var first = new AtomicReference<String>();
        return Service.of(c).ready(n -> n.get("/").status() == 200).command(n -> {
            first.compareAndSet(null, n.address());
            return List.of("python3", "-c", SERVER, "" + n.port(), n.peer(1), first.get(), statement);
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        dial(peer).close()                            |
        dial(direct).close()                          | no node used these links
        kept.append(dial(direct)); dial(peer).close() | have a direct connection\
        """)
    void linksMustCarryTheTraffic(String statement, String reason) {
        List<Function<ServiceCluster, Injected>> faults = List.of(
                service -> service.network().isolate(2),
                service -> service.network().isolate(CutMode.BLACKHOLE, 2),
                service -> service.network().delay(Duration.ofMillis(20), 2));
        faults.forEach(fault -> assertMiss(reason, c -> {
            var service = running(c, statement).nodes(2).start();
            try (var _ = fault.apply(service)) {
                for (int i = 0; i < 20; i++) service.node(2).get("/work");
            }
        }));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        store('data')                                                           |
        store(os.getenv('TMPDIR') + '/data')                                    | it wrote nothing to its disk
        open('log', 'a').write('x'); kept.append(open(os.getenv('TMPDIR') + '/data', 'a')) | and writes to /\
        """)
    void theDataMustBeOnTheDisk(String statement, String reason) {
        assertMiss(reason, c -> {
            var node = running(c, statement).onLossyDisks().start().node(1);
            try (var _ = node.slowDisk(Duration.ofMillis(300))) {
                node.get("/work");
            }
            if (!statement.contains("log"))
                try (var _ = node.fillDisk()) {
                    node.get("/work");
                }
            node.losePower();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        time.time()                                              |
        os.wait() if os.fork() else (time.sleep(1), os._exit(0)) |
        subprocess.run(['sleep', '0.3'])                         | it started short-lived programs\
        """)
    void allProgramsMustReadTheClock(String statement, String reason) {
        assertMiss(reason, c -> {
            var node = running(c, statement).start().node(1);
            try (var _ = node.clock(Duration.ofHours(1))) {
                for (int i = 0; i < 3; i++) node.get("/work");
            }
        });
    }

    @Test
    void aPauseMustReachTheProcessThatListens() {
        assertMiss("a process that the case did not start", c -> {
            var client = Service.of(c)
                    .command(_ -> List.of("sleep", "600"))
                    .ready(ServiceNode::isAlive)
                    .start()
                    .node(1);
            String port = "" + Sockets.address(client.address()).getPort();
            Service.of(c, "engine")
                    .command(_ -> List.of("python3", "-c", SERVER, port, "", "", ""))
                    .ready(_ -> client.accepts())
                    .start();
            client.pause().undo();
        });
    }

    @ParameterizedTest
    @CsvSource({"1, at-once", "2, at-once", "2, late"})
    void aStopReachesTheSupervisorOfWorkers(String workers, String listens) {
        assertMiss(null, c -> {
            var node = Service.of(c)
                    .command(n -> List.of("python3", "-c", SUPERVISOR, "" + n.port(), workers, listens))
                    .start()
                    .node(1);
            node.stop();
            c.check("stop.needs-no-kill", node.endedInTime(), is(true));
        });
    }
}
