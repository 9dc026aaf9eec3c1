package hunt.finding;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import hunt.finding.Recurrence.Cost;
import hunt.finding.Recurrence.Decision;
import hunt.finding.Recurrence.Outcome;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecurrenceTest {
    @ParameterizedTest
    @CsvSource({"10, 10, 3, 3", "8, 10, 5, 5", "3, 10, 21, 21", "1, 200, 100, 1000", "0, 0, 10, 30", "0, 50, 50, 50"})
    void aRareFindingNeedsMoreAttempts(int failures, int attempts, int inRealTime, int simulated) {
        Recurrence recurrence = Recurrence.of(new Rate(failures, attempts));
        assertThat(recurrence.passesWanted(Cost.IN_REAL_TIME), is(inRealTime));
        assertThat(recurrence.passesWanted(Cost.SIMULATED), is(simulated));
    }

    @ParameterizedTest
    @CsvSource({
        "10, 10,    2,   , false, GONE,      98.7% confidence",
        "10, 10,    1,   , false, UNDECIDED, Give --runs N",
        " 1, 200, 100,   , false, UNDECIDED, reproduced 1 of 200 times",
        " 0, 10, 1000,   , false, UNDECIDED, reproduced 0 of 10 times",
        " 0, 0,    30,   , false, UNDECIDED, no measured rate",
        " 0, 0,     2,  2, false, GONE,      does not prove a fix",
        " 0, 0,     1,  2, false, UNDECIDED, does not prove a fix",
        "10, 10,   20, 20, true,  UNDECIDED, nothing is fixed"
    })
    void aFindingIsGoneOnlyIfTheAttemptsWouldHaveShownIt(
            int failures,
            int attempts,
            int passes,
            Integer accepted,
            boolean sameInputs,
            Outcome outcome,
            String text) {
        Decision decision = Recurrence.of(new Rate(failures, attempts))
                .accepting(Optional.ofNullable(accepted))
                .withSameInputs(sameInputs)
                .afterPasses(passes, "--runs");
        assertThat(decision.outcome(), is(outcome));
        assertThat(decision.text(), containsString(text));
    }
}
