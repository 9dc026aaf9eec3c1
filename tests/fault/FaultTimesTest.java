package fault;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import hunt.MemoryCluster;
import java.nio.file.Path;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultTimesTest {
    @Test
    void aKillEndsWhenItsNodeIsStartedAgain(@TempDir Path temp) {
        Result result = TestCase.run(temp, c -> {
            BreakableNode node = MemoryCluster.start(c, 1).node(1);
            node.kill();
            node.launch();
            long restartedMs = c.elapsedMs();
            Thread.sleep(20); // the proof of the restart comes later
            node.awaitReady();
            c.check("kill.is-over", c.faults().getFirst().untilMs(), lessThanOrEqualTo(restartedMs));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
