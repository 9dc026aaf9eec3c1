package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import simulation.Programs;
import simulation.failpoint.LedgerScenario;
import simulation.threads.BankScenario;

/** A case's side of the simulated probes and disks. */
@Tag("long")
class SimulatedFailpointTest {
    private static final String NAME = "001_ledger";

    @Test
    void preemptionShowsARaceInAJvm() throws Exception {
        Programs.assumeSupported();
        assertPasses(BankScenario.class.getName() + ".run(c);");
    }

    @Test
    void preemptionSplitsAnIncrementInAJvm() throws Exception {
        Programs.assumeSupported();
        assertPasses(BankScenario.class.getName() + ".runInsideMethods(c);", "simulated-java-sites=on");
    }

    @Test
    void aNativeServerLosesPowerAtAFailpoint() throws Exception {
        assertPasses(LedgerScenario.class.getName() + ".run(c, \"" + Programs.compile("ledger") + "\");");
    }

    private static void assertPasses(String body) throws Exception {
        assertPasses(body, "simulated-cpus=2");
    }

    private static void assertPasses(String body, String setting) throws Exception {
        try (var repository = new SyntheticRepository().with(NAME, "", body)) {
            var ended = repository.run("--simulate", "--seed", "7", "--choose", setting);
            assertThat(ended.output(), ended.verdicts(), is(Map.of(NAME, "PASS")));
        }
    }
}
