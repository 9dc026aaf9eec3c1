package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.stringContainsInOrder;

import cluster.DisksRefused;
import deploy.Deployment;
import driver.FaultModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kit.Case;
import kit.Result;
import kit.Skipped;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.service.Service;

/** A hunt on a machine that cannot inject some faults of the server's fault model. */
@Tag("long")
class MissingFaultsTest {
    private final FakeHunt hunt;

    MissingFaultsTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    private static void refuseDisks(Target.Setup setup) {
        if (setup.lossyDisks()) throw new DisksRefused("not permitted");
    }

    private Result run(String flags, FaultModel model, Consumer<Target.Setup> machine) {
        return hunt.run(
                "--minutes 0 " + flags,
                c -> Hunt.run(c, setup -> {
                    machine.accept(setup);
                    Deployment cluster = MemoryCluster.start(c, 3);
                    cluster.tolerates(model);
                    return new SimpleTarget(cluster, Map.of(), true, round -> {
                        FakeHunt.applyFaultsUnderWrites(round);
                        c.check("it.holds", 1, is(1));
                    });
                }));
    }

    @Test
    void claimedDiskFaultsLeaveItUndecided() {
        Result result = run("", FaultModel.STANDARD, MissingFaultsTest::refuseDisks);
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), stringContainsInOrder("power-loss", "not permitted", "--faults kill,"));
    }

    @Test
    void claimedPartitionsLeaveItUndecided() {
        Result result = run("", FaultModel.STANDARD, setup -> {
            if (setup.links()) throw new Skipped("no user namespaces");
        });
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("no user namespaces"));
    }

    @Test
    void powerLossesThatMissTheDataLeaveItUndecided() {
        Case.Body writesNothing = FakeHunt.of(
                c -> Service.of(c)
                        .onLoopback()
                        .onLossyDisks()
                        .command(_ -> List.of("sleep", "900"))
                        .ready(_ -> true)
                        .start(),
                Map.of(),
                (_, _, _) -> {});
        Result result = hunt.run("--minutes 0.1 --no-probes", writesNothing);
        assertThat(result.reason(), result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("most power losses did not reach the server's data"));
    }

    @Test
    void faultsThatNobodyAsksForAreNotNeeded() {
        for (String flags : List.of("--faults kill", "--choose disk-mode=real")) {
            Result result = run(flags, FaultModel.STANDARD, MissingFaultsTest::refuseDisks);
            assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        }
        FaultModel soundDisks = FaultModel.STANDARD.withoutPowerLoss().without("slow-disk", "stall-disk");
        Result result = run("", soundDisks, MissingFaultsTest::refuseDisks);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
