package systems.sql;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasToString;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NeededGuaranteesTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "wait compact transfer-leader | true | []",
                "cut pause | false | []",
                "cut pause | true | [DURABLE_IN_FAILOVER]",
                "kill cut | false | [DURABLE_IN_CRASH]",
                "stop | true | [DURABLE_IN_FAILOVER, DURABLE_IN_CRASH]",
                "full-disk | false | [DURABLE_IN_CRASH]",
                "wipe-disk | false | [DURABLE_IN_FAILOVER, DURABLE_IN_CRASH]",
                "torn-write | false | [DURABLE_IN_CRASH, DURABLE_IN_POWER_LOSS]"
            })
    void aRoundNeedsOnlyWhatItsFaultsPutAtRisk(String steps, boolean failsOver, String needed) {
        assertThat(NeededGuarantees.of(Set.of(steps.split(" ")), failsOver), hasToString(needed));
    }
}
