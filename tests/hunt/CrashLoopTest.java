package hunt;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import search.ScheduleStep;

class CrashLoopTest {
    @ParameterizedTest
    @CsvSource({
        "recover;kill 1;recover;kill-at 1 any 1 1, false",
        "recover;power-loss-at 1 1, false",
        "recover;pause 1;delay-at 1 any 1 1;kill 1, true",
        "recover;await write, true"
    })
    void onlyAProcessThatEndsBeforeAnyFailpointDoesWithoutTheAgent(String steps, boolean needed) {
        var remaining = Stream.of(steps.split(";"))
                .map(ScheduleStep::parse)
                .map(TakenStep::new)
                .toList();
        assertThat(CrashLoop.needsAgent(remaining), is(needed));
    }
}
