package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import cluster.DisksRefused;
import deploy.Deployment;
import hunt.FakeHunt;
import hunt.Hunt;
import hunt.Idle;
import hunt.MemoryCluster;
import hunt.SimpleTarget;
import hunt.Target;
import hunt.finding.SavedFinding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import kit.Case;
import kit.Result;
import kit.Skipped;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps and settings of a finding are those that led to it. */
@Tag("long")
class ReproductionTest {
    private final FakeHunt hunt;

    ReproductionTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    private SavedFinding.Recipe recipe() {
        return SavedFinding.read(hunt.file("finding.json")).recipe();
    }

    /** The clients notice the bug as soon as node 1 restarts in this round. */
    private static Target failingAtRestart(Case c, String roundName) {
        Deployment cluster = MemoryCluster.start(c, 3);
        return new SimpleTarget(cluster, Map.of(), true, round -> {
            var noticed = new AtomicBoolean();
            if (round.name().equals(roundName))
                cluster.node(1).process().afterEachStart(() -> {
                    noticed.set(true);
                    round.skipRemainingSteps();
                });
            FakeHunt.applyFaultsUnderWrites(round);
            c.check("data.stays", noticed.get(), is(false));
        });
    }

    private Result replay(String failingRound, String steps) {
        return hunt.run("", Idle.replaying(c -> Hunt.run(c, _ -> failingAtRestart(c, failingRound)), steps.split(";")));
    }

    @Test
    void stepsAfterTheFailureAreCut() {
        replay("r1", "settings disk-mode=real; kill 1; recover; wait 7; pause 2");
        assertThat(recipe().steps(), contains("settings disk-mode=real", "round", "kill 1", "recover"));
    }

    @Test
    void stepsThatRanInAnEarlierRepetitionStay() {
        replay("r2", "kill 1; recover; pause 2; repeat 2");
        assertThat(recipe().steps(), hasItems("pause 2", "repeat 2"));
    }

    @Test
    void theReportHasAllStepsAndTheConsoleNamesTheFaultsThatItOmits() {
        Case.Body body = c -> Hunt.run(c, _ -> failingAtRestart(c, "r1"));
        String steps = "pause 2;" + "wait 1;".repeat(20) + "kill 1";
        Result result = hunt.run("--shrink-minutes 0", Idle.replaying(body, steps.split(";")));
        assertThat(recipe().summary(), hasItems("  pause 2", "  kill 1"));
        assertThat(result.notes(), hasItem(containsString("(11 earlier lines, with pause, are in the case)")));
    }

    @Test
    void aSuspectThatWasMissedAtFirstIsTheFirstCandidate() {
        List<Set<String>> rounds = new ArrayList<>();
        Case.Body body = FakeHunt.checking((c, _, round) -> {
            rounds.add(round.faults());
            if (rounds.size() == 2) throw new Skipped("this trial ends at once");
            c.check("data.stays", round.faults(), not(hasItem("kill")));
        });
        hunt.run(
                "--timeout 300 --shrink-minutes 3",
                Idle.replaying(body, ("pause 2; recover;".repeat(3) + "kill 1").split(";")));
        assertThat(rounds.get(2), hasItem("pause"));
        assertThat(rounds.get(3), contains("kill"));
    }

    @Test
    void aRefusedMountLeavesTheRealDiskInTheSettings() {
        Case.Body body = c -> Hunt.run(c, setup -> {
            if (setup.lossyDisks()) throw new DisksRefused("not permitted");
            return failingAtRestart(c, "r1");
        });
        Result result = hunt.run("", Idle.replaying(body, "settings disk-mode=ext4", "kill 1"));
        assertThat(recipe().steps(), hasItem("settings disk-mode=real"));
        assertThat(result.notes(), not(hasItem(containsString("without network faults"))));
    }
}
