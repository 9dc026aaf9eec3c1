package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Path;
import java.util.List;
import kit.Case;
import kit.Result;
import kit.Result.CheckResult;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import systems.service.Service;
import systems.service.ServiceCluster;

/** A server that keeps something of each request fails one check, with its numbers; one that fills a pool does not. */
@EnabledOnOs(OS.LINUX)
@Tag("long")
class LeaksTest {
    /** Runs its second argument for each request; {@code n} counts them, and {@code client} is the connection. */
    private static final String SERVER = """
        import itertools, os, socket, sys, tempfile, threading, time
        kept, server = [], socket.create_server(("127.0.0.1", int(sys.argv[1])))
        for n in itertools.count():
            client = server.accept()[0]
            with client:
                if not client.recv(9999): continue
                exec(sys.argv[2])
                client.sendall(b"HTTP/1.1 200 OK\\r\\ncontent-length: 0\\r\\nconnection: close\\r\\n\\r\\n")
        """;

    @TempDir
    private Path temp;

    private static ServiceCluster server(Case c, String forEachRequest) {
        return Service.of(c)
                .command(n -> List.of("python3", "-c", SERVER, "" + n.port(), forEachRequest))
                .start();
    }

    private Result inRounds(String forEachRequest) {
        return TestCase.run(temp, c -> {
            var cluster = server(c, forEachRequest);
            cluster.judgeLeaks(() -> cluster.node(1).get("/"));
            cluster.node(1).kill(); // spares the look at the end
        });
    }

    private Result after(int requests, String forEachRequest) {
        return TestCase.run(temp, c -> {
            var cluster = server(c, forEachRequest);
            for (int i = 0; i < requests; i++) cluster.node(1).get("/");
        });
    }

    private static void failsOnly(Result result, String check, String got) {
        List<CheckResult> failed = result.telling(Verdict.FAIL);
        assertThat(result.reason(), failed.stream().map(CheckResult::id).toList(), contains("999/" + check));
        assertThat(failed.getFirst().toString(), matchesPattern("(?s).*" + got + ".*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        open-files      | if n % 3 == 0: kept.append(socket.socket())
        threads         | if n % 3 == 0: threading.Thread(target=time.sleep, args=(99,), daemon=True).start()
        memory          | kept.append(b'x' * 200_000)
        temporary-files | os.close(tempfile.mkstemp(prefix='upload')[0])
        """)
    void aLeakKeepsPaceWithTheWork(String kind, String leak) {
        failsOnly(
                inRounds(leak), "equal-work.leaves-no-" + kind, kind + " of node.*: \\[\\d+(, \\d+){5}]( MiB)? after");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if n < 160: kept.append(socket.socket())",
                "kept.append(b'x' * (200_000 if kept else 100_000_000))",
                "if n == 35: kept.append(b'x' * 50_000_000)",
                "open('data-%d' % n, 'w').close()"
            })
    void aPoolOrAHeapOrOneJumpOrDataIsNoLeak(String use) {
        Result result = inRounds(use);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        50 descriptors of .*/log                         | kept.append(open('log', 'a'))
        50 deleted files open                            | kept.append(tempfile.TemporaryFile())
        50 connections that the other side has closed    | kept.append(client.dup())
        50 temporary files, such as node/\\d+.tmp        | open('%d.tmp' % n, 'w').close()
        """)
    void aPileFailsAnyCase(String got, String leak) {
        failsOnly(after(50, leak), "cluster.nothing-piles-up", "node has " + got);
    }

    @Test
    void aPausedNodeIsLeftOut() {
        Result result = TestCase.run(temp, c -> {
            try (var cluster = server(c, "kept.append(client.dup())")) {
                for (int i = 0; i < 50; i++) cluster.node(1).get("/");
                cluster.node(1).pause();
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if len(kept) < 49: kept.append(open('log', 'a'))",
                "kept.append(open('segment-%d' % n, 'a'))",
                "os.makedirs('temp', exist_ok=True); open('temp/%d' % n, 'w')",
                "threading.Timer(1, client.dup().close).start()"
            })
    void filesInUseAndALateCloseAreNoPile(String use) {
        Result result = after(60, use);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
