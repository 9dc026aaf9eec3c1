package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import driver.FaultModel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.service.Service;

/** A hunt gives a server the time to stop that its description allows. */
class StopTest {
    private static final String SAVES_SLOWLY = "trap 'sleep 2; exit' TERM; echo ready; while :; do sleep 0.05; done";

    @TempDir
    private Path folder;

    private Result stopWithin(Duration limit) {
        var replay = Replay.on("reference").steps("round", "wait 100", "stop 1", "recover");
        return TestCase.run(
                folder,
                List.of("--runs=1", "--no-probes", "--shrink-minutes=0", "--timeout=300"),
                replay.of(c -> Service.of(c)
                        .onLoopback()
                        .tolerates(FaultModel.STANDARD.without("kill"))
                        .stopsWithin(limit)
                        .command(_ -> List.of("sh", "-c", SAVES_SLOWLY))
                        .ready(node -> node.process().runsFor(Duration.ofMillis(200)))
                        .hunt((cluster, round) -> {
                            FakeHunt.applyFaultsUnderWrites(round);
                            c.check("node.runs", cluster.node(1).runs(), is(true));
                        })));
    }

    @Test
    void aSlowStopIsNoKill() {
        Result result = stopWithin(Duration.ofSeconds(30));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aKillOutsideTheFaultModelGivesNoVerdict() {
        Result result = stopWithin(Duration.ofMillis(100));
        assertThat(result.reason(), containsString("did not stop in time"));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
    }
}
