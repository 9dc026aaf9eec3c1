package systems.own;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import deploy.remote.RemoteSite;
import driver.KeyValueServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.kv.Bounds;
import systems.kv.KvCluster;
import systems.kv.KvConfig;

/** A replica that has applied a later marker and still differs has diverged, however busy the machine is. */
class DivergedReplicasTest {
    @TempDir
    private Path temp;

    @ParameterizedTest
    @CsvSource({"skips-a-key, FAIL", "loses, INCONCLUSIVE"})
    void onlyAMarkerProvesDivergence(String flaw, Verdict verdict) {
        var own = new OwnServer<KeyValueServer>(new TinyDriver(flaw), "Tiny", flaw, "");
        var config =
                new KvConfig("", List.of(1, 2), List.of(), false, false, Optional.empty(), Map.of(), new Bounds(0.2));
        Result result = TestCase.run(temp, List.of(), 8, c -> {
            try (var cluster =
                    new KvCluster(c, new OwnKeyValue(c, RemoteSite.deployment(c), config, own, true, 2), config)) {
                cluster.launch();
                cluster.waitForLeader(Duration.ofMinutes(1));
                c.requireWithin(
                        Duration.ofMinutes(1),
                        "set.is-acked",
                        () -> cluster.clientFrom(1).set("skipped", "a").acked(),
                        is(true));
            }
        });
        assertThat(
                result.reason(),
                result.checksWith(verdict).stream().map(Result.CheckResult::id).toList(),
                hasItem("999/k9.members-hold-the-same"));
    }
}
