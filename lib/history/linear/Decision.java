package history.linear;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The quickest way to a verdict on one key: zones where each answer tells its write, else the sweep and the search by turns. What is
 * hard for one is often easy for the other, so each gets a short time before either gets a long one.
 */
final class Decision {
    private static final Duration FIRST_TURN = Duration.ofMillis(30);
    private static final Duration FIRST_TURN_PER_OPERATION = Duration.ofNanos(100_000);
    private static final int LONGER = 10;

    /**
     * @param linearizable the verdict
     * @param witnesses where it is not: operations at which that shows, with the writes they saw
     * @param end where no zones are compared: the operation whose end is impossible, whatever comes after it; -1 otherwise
     */
    record Found(boolean linearizable, int[] witnesses, int end) {}

    private Decision() {}

    /** @throws Meter.Exhausted beyond the budget */
    static Found of(KeyHistory h, Meter meter) {
        var zones = new ZoneCheck(h);
        if (zones.applies()) {
            int[] witnesses = zones.contradiction();
            return new Found(witnesses.length == 0, witnesses, -1);
        }
        return byTurns(h.size(), List.of(turn -> swept(h, turn), turn -> searched(h, turn)), meter);
    }

    /**
     * The same for any object.
     *
     * @throws Meter.Exhausted beyond the budget
     */
    static Found of(ObjectHistory<?, ?, ?> h, Meter meter) {
        return byTurns(h.size(), List.of(turn -> new Found(new FewEffects(h, turn).linearizable(), new int[0], -1), turn -> swept(h, turn), turn -> searched(h, turn)), meter);
    }

    /** Judges each key or object, the shortest first. Returns why one stayed undecided, or null. */
    static <O> String each(Map<?, List<O>> parts, Meter meter, BiConsumer<String, List<O>> judge) {
        String undecided = null;
        for (var part : parts.entrySet().stream().sorted(Comparator.comparingInt(p -> p.getValue().size())).toList()) {
            String failure = CheckerGuard.run(() -> {
                meter.look();
                judge.accept(String.valueOf(part.getKey()), part.getValue());
                return null;
            }, why -> part.getKey() + ": " + why);
            if (failure != null) undecided = failure;
        }
        return undecided;
    }

    private static Found swept(Steps h, Meter meter) {
        int end = new Sweep(h, meter).impossibleEnd();
        return new Found(end < 0, new int[0], end);
    }

    private static Found searched(Steps h, Meter meter) {
        var search = new WingGongLowe(h, meter);
        return search.linearizable() ? new Found(true, new int[0], -1) : new Found(false, new int[0], search.impossibleEnd());
    }

    /**
     * The answer of whichever has one first. One that ran out of memory gets no further turn.
     *
     * @throws Meter.Exhausted beyond the budget
     */
    private static Found byTurns(int operations, List<Function<Meter, Found>> ways, Meter meter) {
        List<Function<Meter, Found>> left = new ArrayList<>(ways);
        for (Duration turn = FIRST_TURN.plus(FIRST_TURN_PER_OPERATION.multipliedBy(operations)); ; turn = turn.multipliedBy(LONGER)) {
            for (Function<Meter, Found> way : List.copyOf(left)) {
                try {
                    return way.apply(new Meter(meter.rest(turn)));
                } catch (Meter.Exhausted e) {
                    meter.look();
                    if (e.ofMemory) left.remove(way);
                    if (left.isEmpty()) throw e;
                }
            }
        }
    }
}
