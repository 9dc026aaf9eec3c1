package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FunctionStatisticsTest {
    private final FunctionStatistics statistics = new FunctionStatistics(1);

    private static Set<List<String>> outcomes(Supplier<List<String>> draw) {
        return Stream.generate(draw).limit(50).collect(Collectors.toSet());
    }

    @Test
    void theLeastTriedComesFirstUnlessTheProjectHasItsTurn() {
        List<String> functions = List.of("own", "library");
        statistics.tried("own");
        assertThat(outcomes(() -> statistics.bestFirst(functions, _ -> false)), is(Set.of(functions.reversed())));
        assertThat(
                outcomes(() -> statistics.bestFirst(functions, "own"::equals)),
                is(Set.of(functions, functions.reversed())));
    }

    @Test
    void someDrawsArmOnlyWhatSurveysSeldomSee() {
        statistics.surveyed(Set.of("serve", "checkpoint"));
        for (int i = 0; i < 9; i++) statistics.surveyed(Set.of("serve"));
        assertThat(
                outcomes(() -> statistics.someRare(List.of("serve", "checkpoint"))),
                is(Set.of(List.of(), List.of("checkpoint"))));
    }

    @Test
    void onlyManyEmptySurveysMeanThatNothingRuns() {
        assertThat(statistics.seesNothingRun(), is(false));
        for (int i = 0; i < 50; i++) statistics.surveyed(Set.of());
        assertThat(statistics.seesNothingRun(), is(true));
        statistics.surveyed(Set.of("serve"));
        assertThat(statistics.seesNothingRun(), is(false));
    }
}
