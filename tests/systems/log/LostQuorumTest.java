package systems.log;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without a quorum nobody can judge the history of a cluster: a finding where its nodes ended by themselves. */
class LostQuorumTest {
    @Test
    void nodesThatEndedByThemselvesAreToBlame(@TempDir Path folder) {
        Result result = TestCase.run(folder, c -> {
            var config = new ClusterConfig("", 3, false, 1, Map.of(), new Bounds(1));
            try (var cluster = new LogCluster(c, new TinyLog(c, config), config)) {
                cluster.launch();
                cluster.waitForLeader(cluster.bounds().election(), cluster.ids());
                for (int id : List.of(1, 2)) {
                    ProcessHandle process =
                            ProcessHandle.of(cluster.node(id).process().pid()).orElseThrow();
                    process.destroyForcibly();
                    process.onExit().join();
                }
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
        assertThat(
                result.telling(Verdict.FAIL).stream()
                        .map(Result.CheckResult::id)
                        .toList(),
                contains("999/cluster.no-node-ends-by-itself", "999/cluster.keeps-a-quorum"));
    }
}
