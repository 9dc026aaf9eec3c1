package probe;

import com.google.common.collect.Comparators;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Some functions, written as {@code COUNT@SEED}. Each function has its own rank, so a smaller count gives a subset, and
 * a few further candidates hardly change the sample.
 */
public record FunctionSample(int count, int seed) {
    private static final Pattern SYNTAX = Pattern.compile("([1-9]\\d{0,3})@(\\d{1,9})");

    public static Optional<FunctionSample> parse(String word) {
        Matcher parts = SYNTAX.matcher(word);
        if (!parts.matches()) return Optional.empty();
        return Optional.of(new FunctionSample(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))));
    }

    List<String> of(Collection<String> functions) {
        Comparator<String> order = Comparator.comparingLong(this::rank);
        return functions.stream().collect(Comparators.least(count, order.thenComparing(Comparator.naturalOrder())));
    }

    private long rank(String function) {
        return new SplittableRandom(((long) seed << Integer.SIZE) + function.hashCode()).nextLong();
    }

    @Override
    public String toString() {
        return count + "@" + seed;
    }
}
