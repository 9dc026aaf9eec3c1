package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.steps.TakenStep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import search.Choices;
import search.ScheduleStep;

class EarlyPowerLossTest {
    @Test
    void missesBeforeTheFirstWriteCountOnlyIfNoPowerLossHits() {
        var coverage = new Coverage(new Pace());
        var kill = new TakenStep(ScheduleStep.of("kill", 1));
        kill.end(true);
        coverage.roundEnded(List.of(kill), Choices.fixed(Map.of()), true, Choices.fixed(Map.of()));
        coverage.earlyPowerLosses.set(3);
        assertThat(coverage.passRuleOfSearch(List.of()).gap().orElse(""), containsString("did not reach the server's"));
        coverage.faultHit("power-loss", 0);
        assertThat(coverage.passRuleOfSearch(List.of()).gap(), is(Optional.empty()));
    }
}
