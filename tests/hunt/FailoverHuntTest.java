package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import runner.WarmUserFolder;

/** Hunts the reference Raft store, with a defect that shows only after another node has taken the lead. */
@Tag("long")
class FailoverHuntTest {
    /** The hunt ends at its first finding, so its time is only a limit. */
    private static final String HUNT = "248 --seed 1 --faults cut --choose nodes=3 --minutes 4 --shrink-minutes 0";

    @AutoClose
    private final WarmUserFolder user = WarmUserFolder.take();

    @Test
    void aDeposedLeaderThatAnswersReadsIsFound() throws IOException {
        String output = user.run(HUNT + " --defect read-by-deposed-leader", 1);
        Result result = Result.read(user.path().resolve("runs/latest/248_kv_hunt/result.json"));
        assertThat(output, result.verdict(), is(Verdict.FAIL));
        assertThat(
                output,
                result.checksWith(Verdict.FAIL).stream()
                        .map(Result.CheckResult::id)
                        .toList(),
                hasItem("248/history.is-linearizable"));
    }
}
