package driver;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultModelTest {
    @ParameterizedTest
    @CsvSource({
        "power-loss, torn-write, false",
        "power-loss, power-loss-at, false",
        "kill, torn-write, false",
        "stop, upgrade, false",
        "cut, cut-one-way, false",
        "torn-write, power-loss, true",
        "power-loss, kill, true"
    })
    void excludingAFaultExcludesThoseThatContainIt(String excluded, String other, boolean stays) {
        FaultModel model = FaultModel.STANDARD.without(excluded);
        assertThat(model.includes(other, true), is(stays));
        assertThat(model.with(other).includes(other, true), is(true));
    }
}
