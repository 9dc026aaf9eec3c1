package simulation.hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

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
        var passes = new PassedSeeds(seeds, new Rate(failures, attempts), false);
        assertThat(passes.gap(), is(Optional.empty()));
        assertThat(passes.announcement(), containsString(meaning));
    }

    @Test
    void theInputsOfAFailureCannotPass() {
        assertThat(new PassedSeeds(20, new Rate(10, 10), true).gap().isPresent(), is(true));
    }
}
