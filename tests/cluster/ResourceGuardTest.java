package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.startsWith;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes on a machine that only claims to be short of memory or disk space. */
class ResourceGuardTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final long SHORT_MIB = ResourceGuard.RESERVE_MIB / 100;
    private static final String GROWS = """
        import time
        kept = []
        for _ in range(100):
            kept.append(b"x" * (4 << 20))
            time.sleep(0.05)
        time.sleep(100)
        """;

    @TempDir
    private Path folder;

    private static Node start(Case c, ResourceGuard guard, String id, String... command) {
        Node node = c.closeAtEnd(new Node(c, id, List.of(Port.free()), List.of(command), Map.of()))
                .judged();
        node.start();
        guard.watch(node);
        c.<AutoCloseable>closeAtEnd(() -> guard.forget(node));
        c.served();
        return node;
    }

    @Test
    void theNodeThatGrowsIsKilledAndBlamed() {
        var guard = new ResourceGuard(() -> SHORT_MIB, () -> 300, _ -> Long.MAX_VALUE);
        Result result = TestCase.run(folder, c -> {
            Node sound = start(c, guard, "n1", "sleep", "100");
            Node growing = start(c, guard, "n2", "python3", "-c", GROWS);
            c.require("n2.is-killed", growing.runsFor(LIMIT), is(false));
            c.require("n1.runs", sound.isAlive(), is(true));
            c.require("its.end-names-the-growth", growing.idWithExcess(), startsWith("n2 grew to"));
            growing.requireAlive();
        });
        assertThat(result.verdict(), is(Verdict.FAIL));
        assertThat(result.reason(), matchesPattern("stopped: n2 grew to \\d+ MiB in \\d+ s, .* out of memory"));
    }

    @Test
    void aSmallNodeThatTheKernelKillsIsNotBlamed() {
        var guard = new ResourceGuard(() -> SHORT_MIB, () -> 30_000, _ -> Long.MAX_VALUE);
        Result result = TestCase.run(folder, c -> {
            Node node = start(c, guard, "n1", "sleep", "100");
            Path score = Path.of("/proc/" + node.pid() + "/oom_score_adj");
            if (!Files.readString(score).equals("1000\n")) return;
            c.requireWithin(LIMIT, "memory.is-short", () -> c.trail().memory().explainsFailure(false), is(true));
            ProcessHandle.of(node.pid()).orElseThrow().destroyForcibly();
            c.requireWithin(LIMIT, "n1.is-killed", () -> c.trail().memory().explainsFailure(true), is(true));
            node.requireAlive();
        });
        assertThat(result.reason(), containsString("stopped: n1 exited with code 137; the machine ran short"));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat("the runner repeats it", result.conditions().starved(), is(true));
    }

    @Test
    void aLogThatFillsTheDiskIsCut() {
        var guard = new ResourceGuard(() -> Long.MAX_VALUE, () -> 1, _ -> SHORT_MIB);
        Result result = TestCase.run(folder, c -> {
            Node node = start(c, guard, "n1", "sh", "-c", "yes a line | head -c 8M; sleep 100");
            c.require("n1.is-killed", node.runsFor(LIMIT), is(false));
            c.requireWithin(LIMIT, "log.is-cut", () -> node.log().toFile().length(), lessThanOrEqualTo(2L << 20));
            node.requireAlive();
        });
        assertThat(result.reason(), matchesPattern("stopped: n1 wrote a log of \\d MiB .* out of disk space"));
    }
}
