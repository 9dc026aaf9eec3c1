package systems.service;

import static org.hamcrest.Matchers.is;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import kit.FailureKind;
import org.hamcrest.Description;
import org.hamcrest.FeatureMatcher;

/** Numbers that change while their sum stays, such as the balances of accounts between which clients move money. */
public final class SumIs extends FeatureMatcher<Collection<? extends Number>, Long> implements FailureKind.Declared {
    private SumIs(long sum) {
        super(is(sum), "numbers whose sum", "the sum");
    }

    public static SumIs sumIs(long sum) {
        return new SumIs(sum);
    }

    @Override
    public FailureKind failureKind() {
        return FailureKind.SAFETY;
    }

    @Override
    protected boolean matchesSafely(Collection<? extends Number> numbers, Description mismatch) {
        if (numbers.stream().anyMatch(n -> n == null || !Double.isFinite(n.doubleValue()))) {
            mismatch.appendText("a number is missing in " + numbers);
            return false;
        }
        BigDecimal sum = sum(numbers).stripTrailingZeros();
        if (sum.scale() <= 0) return super.matchesSafely(numbers, mismatch);
        mismatch.appendText("the sum was " + sum);
        return false;
    }

    @Override
    protected Long featureValueOf(Collection<? extends Number> numbers) {
        return sum(numbers).longValue();
    }

    /** Six decimals leave out the rounding errors of doubles. */
    private static BigDecimal sum(Collection<? extends Number> numbers) {
        return numbers.stream()
                .map(n -> new BigDecimal(n.toString()))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .setScale(6, RoundingMode.HALF_EVEN);
    }
}
