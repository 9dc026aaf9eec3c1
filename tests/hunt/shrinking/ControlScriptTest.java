package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import hunt.steps.Script;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import search.ScheduleStep;

/** The steps of a control run. */
class ControlScriptTest {
    private static final List<ScheduleStep> STEPS = Stream.of(
                    "sim.preempt all ticks 3000", "sim.starve 1 5 100", "sim.skip-time 65", "pause 1")
            .map(ScheduleStep::parse)
            .toList();

    private final Script unprobed =
            Simplification.withoutFailpoints(new Script(Map.of(), List.of(new Script.Part(Map.of(), STEPS))));

    @Test
    void noStepNeedsAProbe() {
        assertThat(unprobed.hasFailpoints(), is(false));
        assertThat(unprobed.body(), is(STEPS.subList(1, 4)));
    }

    @Test
    void noStepHoldsAThreadOrSkipsTime() {
        assertThat(Simplification.withoutDelays(unprobed).body(), contains(STEPS.getLast()));
    }
}
