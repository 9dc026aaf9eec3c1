package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import hunt.finding.Edits;
import hunt.finding.Rate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BranchesTest {
    @Test
    void aRaceThatLaterStepsMayHideIsLikelyLongBeforeItIsInevitable() {
        Map<Long, Integer> samples = new HashMap<>();
        Branches.Sampler sampler = (atMs, count) -> {
            boolean hidesOne = atMs < 900 && samples.merge(atMs, 1, Integer::sum) % 2 == 0;
            return new Rate(atMs < 333 ? 0 : count - (hidesOne ? 1 : 0), count);
        };
        var branches = new Branches(sampler, new Edits.Period(0, 1000), List.of());
        assertThat(
                branches.inevitable(8).orElseThrow(),
                is(new Branches.Moment(new Edits.Period(899, 900), new Rate(6, 8), new Rate(8, 8))));
        assertThat(
                branches.likely(8).orElseThrow(),
                is(new Branches.Moment(new Edits.Period(332, 333), new Rate(0, 8), new Rate(6, 8))));
    }

    @Test
    void aRunThatNoBranchRepeatsHasNoMoment() {
        var branches = new Branches((_, count) -> new Rate(0, count), new Edits.Period(0, 1000), List.of());
        assertThat(branches.inevitable(8), is(Optional.empty()));
    }
}
