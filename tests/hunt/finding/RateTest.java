package hunt.finding;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.closeTo;
import static org.hamcrest.Matchers.is;

import org.junit.jupiter.api.Test;

class RateTest {
    @Test
    void theUncertaintyOfTheRateCounts() {
        assertThat(new Rate(1, 1).missChance(2), closeTo(1 / 6.0, 1e-9));
        assertThat(new Rate(5000, 10_000).missChance(2), closeTo(0.25, 1e-3));
        assertThat(Rate.confidence(1e-20), is("99.9% confidence"));
    }
}
