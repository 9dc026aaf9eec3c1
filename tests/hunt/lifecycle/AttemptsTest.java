package hunt.lifecycle;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.finding.Rate;
import hunt.finding.Recurrence;
import hunt.steps.Script;
import java.util.List;
import java.util.Optional;
import kit.UsageError;
import org.junit.jupiter.api.Test;

class AttemptsTest {
    private static final Script STEPS = Script.ofLines(List.of("wait 1"));

    /** Only the first run passes, and all others are undecided. */
    private static Attempts onePassOfTen(Optional<Recurrence> recurrence) {
        var steps = new GivenSteps(STEPS, 10, true, recurrence);
        var attempts = new Attempts(steps, Optional.empty(), new Coverage(new Pace()), () -> false);
        for (int run = 0; attempts.begin(); run++) {
            if (run > 0) attempts.lacksEvidence("no write was served");
            attempts.add(List.of(), run == 0);
        }
        return attempts;
    }

    @Test
    void runsWithoutEvidenceAreMadeUpForWithinALimit() {
        assertThat(onePassOfTen(Optional.empty()).coverage.attemptsBegun.get(), is(20));
    }

    @Test
    void tooFewPassesAreAGapUnlessARateDecides() {
        assertThat(onePassOfTen(Optional.empty()).gap(), is(Optional.of("no write was served")));
        assertThat(onePassOfTen(Optional.of(Recurrence.of(new Rate(9, 10)))).gap(), is(Optional.empty()));
    }

    @Test
    void aReplayWithoutAttemptsIsRefused() {
        assertThrows(UsageError.class, () -> new GivenSteps(STEPS, 0, false, Optional.empty()));
    }
}
