package simulation.threads;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HoldBudgetTest {
    private static final long START = 1_000_000;
    private static final long LONGEST = 3200;

    @Test
    void holdsBeyondTheBudgetAreShortUntilTimeHasPassed() {
        var budget = new HoldBudget(START, LONGEST);
        assertThat(
                Stream.generate(() -> budget.grant(START, LONGEST)).limit(5).toList(),
                contains(LONGEST, LONGEST, LONGEST, 100L, 100L));
        assertThat(budget.grant(START + LONGEST, LONGEST), is(LONGEST));
        assertThat(budget.grant(START + 2 * LONGEST, LONGEST), is(100L));
    }
}
