package hunt.shrinking;

import hunt.finding.Edits;
import hunt.finding.Rate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the moment at which a failure was decided. A branch repeats the failing run up to a time, and goes on with
 * another seed. Late branches fail, and early ones as seldom as the steps do under any seed.
 */
final class Branches {
    private static final int BRANCHES_PER_PROBE = 2;

    private final Sampler sampler;
    private final Edits.Period run;
    private final List<Long> stepTimesMs;
    private final NavigableMap<Long, Rate> rates = new TreeMap<>();

    @FunctionalInterface
    interface Sampler {
        /** Runs new branches; fewer once the time is over. */
        Rate branch(long atMs, int count);
    }

    /** Two times, with the branches from each. They are equal if even the earliest ones fail. */
    record Moment(Edits.Period period, Rate before, Rate after) {
        boolean isAtStart() {
            return period.fromMs() == period.toMs();
        }

        /** The share of failing branches that it adds. */
        double rise() {
            return share(after) - share(before);
        }

        private static double share(Rate rate) {
            return (double) rate.failures() / Math.max(1, rate.attempts());
        }
    }

    Branches(Sampler sampler, Edits.Period run, List<Long> stepTimesMs) {
        this.sampler = sampler;
        this.run = run;
        this.stepTimesMs = stepTimesMs;
    }

    /** After this moment, at least half of the branches fail. Later steps or checks may still hide the damage. */
    Optional<Moment> likely(int branches) {
        return search(rate -> 2 * rate.failures() >= rate.attempts(), branches);
    }

    /** After this moment, all branches fail. */
    Optional<Moment> inevitable(int branches) {
        return search(rate -> rate.failures() == rate.attempts(), branches);
    }

    /** A bisection whose ends get more branches, and which goes on if those contradict it. */
    private Optional<Moment> search(Predicate<Rate> isLate, int branches) {
        while (true) {
            Edits.Period period = bounds(isLate);
            var moment = new Moment(period, rateAt(period.fromMs()), rateAt(period.toMs()));
            if (!nextTime(moment, branches).map(this::sample).orElse(false))
                return Optional.of(moment).filter(it -> it.after.failures() > 0 && isLate.test(it.after));
        }
    }

    private Edits.Period bounds(Predicate<Rate> isLate) {
        long toMs = run.toMs();
        for (Map.Entry<Long, Rate> entry : rates.descendingMap().entrySet()) {
            if (!isLate.test(entry.getValue())) return new Edits.Period(entry.getKey(), toMs);
            toMs = entry.getKey();
        }
        return new Edits.Period(run.fromMs(), run.fromMs());
    }

    private Optional<Long> nextTime(Moment moment, int branches) {
        Edits.Period period = moment.period;
        // where some branches fail and others pass, a few failures are often luck
        boolean isNoisy = rates.values().stream().anyMatch(it -> it.failures() > 0 && it.failures() < it.attempts());
        if (isNoisy && moment.after.attempts() > 0 && moment.after.attempts() < branches)
            return Optional.of(period.toMs());
        if (period.toMs() - period.fromMs() > 1) return Optional.of(middle(period));
        return Stream.of(period.toMs(), period.fromMs())
                .filter(atMs -> rateAt(atMs).attempts() < branches)
                .min(Comparator.comparingInt(atMs -> rateAt(atMs).attempts()));
    }

    /** Steps come first, since hours without any event may lie between them. */
    private long middle(Edits.Period period) {
        List<Long> inside = stepTimesMs.stream()
                .filter(atMs -> atMs > period.fromMs() && atMs < period.toMs())
                .toList();
        return inside.isEmpty() ? (period.fromMs() + period.toMs()) / 2 : inside.get(inside.size() / 2);
    }

    private boolean sample(long atMs) {
        Rate seen = sampler.branch(atMs, BRANCHES_PER_PROBE);
        if (seen.attempts() == 0) return false;
        rates.put(atMs, rateAt(atMs).plus(seen.failures(), seen.attempts()));
        return true;
    }

    private Rate rateAt(long atMs) {
        return rates.getOrDefault(atMs, Rate.UNKNOWN);
    }
}
