package hunt.planning;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasItem;

import hunt.MemoryCluster;
import hunt.SimpleTarget;
import hunt.Target;
import hunt.coverage.Pace;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.TestCase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import search.Dice;
import search.ScheduleStep;

class SkippedTimeTest {
    @Test
    void timeIsSkippedOnlyAfterNodesHaveStarted(@TempDir Path folder) {
        List<ScheduleStep> before = new ArrayList<>();
        TestCase.run(folder, c -> {
            Target target = SimpleTarget.of(MemoryCluster.start(c, 3), _ -> {});
            var scene = new Scene(target, List.of("pause", Scene.SKIP_TIME), new Pace());
            Situation.TIME_SKIPPED.provoke(new StepWriter(new Dice(1), scene, "pause")).stream()
                    .takeWhile(step -> !step.name().equals(Scene.SKIP_TIME))
                    .forEach(before::add);
        });
        assertThat(before, hasItem(ScheduleStep.parse("await catch-up")));
    }
}
