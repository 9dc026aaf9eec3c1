package simulation.hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static simulation.hunt.PassedSeeds.SavedResult.FAILED_WITH_OTHER_INPUTS;
import static simulation.hunt.PassedSeeds.SavedResult.FAILED_WITH_SAME_INPUTS;
import static simulation.hunt.PassedSeeds.SavedResult.NO_FAILURE;

import hunt.finding.Rate;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PassedSeedsTest {
    @ParameterizedTest
    @CsvSource({
        "20, 10, 10, is gone",
        "2, 1, 200, does not prove a fix",
        "1000, 0, 10, does not prove a fix",
        "30, 0, 0, no measured rate"
    })
    void aFindingIsGoneOnlyIfTheSeedsWouldHaveShownIt(int seeds, int failures, int attempts, String meaning) {
        var passes = new PassedSeeds(seeds, new Rate(failures, attempts), FAILED_WITH_OTHER_INPUTS, true);
        assertThat(passes.gap(), is(Optional.empty()));
        assertThat(passes.announcement(), containsString(meaning));
    }

    @ParameterizedTest
    @CsvSource({"20, 10, 10, true", "2, 1, 200, false", "1000, 0, 10, false", "30, 0, 0, false"})
    void unlessTheUserSetsTheSeedsOnlyAFindingThatIsGonePasses(int seeds, int failures, int attempts, boolean passes) {
        var rate = new Rate(failures, attempts);
        assertThat(
                new PassedSeeds(seeds, rate, FAILED_WITH_OTHER_INPUTS, false)
                        .gap()
                        .isEmpty(),
                is(passes));
        assertThat(new PassedSeeds(seeds, rate, NO_FAILURE, false).gap(), is(Optional.empty()));
    }

    @Test
    void theInputsOfAFailureCannotPass() {
        assertThat(
                new PassedSeeds(20, new Rate(10, 10), FAILED_WITH_SAME_INPUTS, true)
                        .gap()
                        .isPresent(),
                is(true));
    }
}
