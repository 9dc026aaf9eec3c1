package crash.search;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatisticsTest {
    @ParameterizedTest
    @CsvSource({"ALL, 21, true", "SOME_TEARS, 21, true", "ALL, 19, false", "ALL, 0, false", "SOME, 99, false"})
    void overtimeIsOnlyForASearchThatCanStillPass(Statistics.Listing listing, int checked, boolean expected) {
        var afterAMinute = new Statistics(1, 0, 100, checked, 0, listing, Map.of());
        assertThat(afterAMinute.canExhaust(Duration.ofMinutes(1), Duration.ofMinutes(5)), is(expected));
    }
}
