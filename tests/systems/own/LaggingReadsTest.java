package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;

import deploy.remote.RemoteSite;
import driver.KeyValueServer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.kv.Bounds;
import systems.kv.KvCluster;
import systems.kv.KvConfig;

/** A store whose reads are always one write behind. */
class LaggingReadsTest {
    @TempDir
    private Path temp;

    @Test
    void itIsBlamedForItsReadsAndNotForItsStart() {
        var own = new OwnServer<KeyValueServer>(new TinyDriver("reads-lag"), "Tiny", "lags", "");
        var config = new KvConfig("", List.of(1), List.of(), false, false, Optional.empty(), Map.of(), new Bounds(0.2));
        Result result = TestCase.run(temp, c -> {
            try (var cluster =
                    new KvCluster(c, new OwnKeyValue(c, RemoteSite.deployment(c), config, own, true, 1), config)) {
                cluster.launch();
                cluster.waitForReady(cluster.ids());
            }
        });
        List<String> failed = result.checksWith(Verdict.FAIL).stream()
                .map(Result.CheckResult::id)
                .toList();
        assertThat(
                result.reason(),
                failed,
                contains("999/k4.nothing-is-wrong-at-first-sight", "999/k4.history-is-linearizable"));
    }
}
