package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import hunt.FakeHunt;
import hunt.Idle;
import hunt.finding.SavedFinding;
import hunt.finding.WithoutProbes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import kit.Result;
import kit.Skipped;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class ProbeControlTest {
    private static final String CRASH = "cluster.no-node-ends-by-itself";

    private final FakeHunt hunt;
    private final List<Boolean> roundHadProbes = new ArrayList<>();

    ProbeControlTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    /** The predicate learns whether the node has a probe. */
    private Result run(String flags, String check, Predicate<Boolean> fails) {
        Result result = hunt.run(
                "--timeout 300 --minutes 0 --shrink-minutes 0 --faults kill " + flags,
                FakeHunt.of(c -> Idle.cluster(c, 1), Map.of(), (c, cluster, _) -> {
                    roundHadProbes.add(cluster.node(1).process().probe().isPresent());
                    c.check(check, fails.test(roundHadProbes.getLast()), is(false));
                }));
        assertThat(
                result.reason(), result.verdict(), is(saved().isUnconfirmed() ? Verdict.INCONCLUSIVE : Verdict.FAIL));
        assertThat("a retry could hide it", result.conditions().starved(), is(false));
        return result;
    }

    private WithoutProbes saved() {
        return SavedFinding.read(hunt.file("finding.json")).sighting().withoutProbes();
    }

    @Test
    void aCrashThatNeedsProbesIsUnconfirmed() {
        Result result = run("", CRASH, probed -> probed);
        assertThat(roundHadProbes, contains(true, false, false, false));
        assertThat(result.notes(), hasItem(containsString("--no-probes")));
        assertThat(saved(), is(WithoutProbes.GONE));
    }

    @Test
    void anErrorThatRecursIsConfirmedByOneReplay() {
        Result result = run("", "recovery.opens", _ -> true);
        assertThat(roundHadProbes, contains(true, false));
        assertThat(result.notes(), hasItem(containsString("came again without probes")));
        assertThat(saved(), is(WithoutProbes.RECURRED));
    }

    @Test
    void aHangThatNeedsProbesIsUnconfirmed() {
        run("", "cluster.catches-up-in-time", probed -> probed);
        assertThat(saved(), is(WithoutProbes.GONE));
    }

    @Test
    void aReplayThatBreaksOffDecidesNothing() {
        Result result = run("", CRASH, probed -> {
            if (!probed) throw new Skipped("not here");
            return true;
        });
        assertThat(result.notes(), hasItem(containsString("--no-probes")));
        assertThat(saved(), is(WithoutProbes.UNDECIDED));
    }

    @ParameterizedTest
    @CsvSource({"--no-probes, " + CRASH + ", false", "'', data.stays, true"})
    void otherFindingsAreNotReplayed(String flag, String check, boolean probed) {
        run(flag, check, _ -> true);
        assertThat(roundHadProbes, contains(probed));
        assertThat(saved(), is(WithoutProbes.NOT_NEEDED));
    }
}
