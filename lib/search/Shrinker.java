package search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import systems.schedule.Schedule;
import systems.schedule.Step;

/**
 * Makes a schedule that fails smaller for as long as it fails: without half of its steps, without a quarter, without single ones, with
 * fewer nodes, with shorter waits (docs/testing.md#random-runs). What fails now and then is tried twice.
 */
final class Shrinker {
    private static final int TRIES = 2;
    private static final int SHORTEST_WAIT_MS = 100;
    private final Predicate<Schedule> fails;
    private final BooleanSupplier over;
    private Schedule best;

    /** @param over whether there is no time for another one */
    Shrinker(Predicate<Schedule> fails, BooleanSupplier over) {
        this.fails = fails;
        this.over = over;
    }

    /** The smallest one that was found to fail. @param failing which is known to */
    Schedule shrink(Schedule failing) {
        best = failing;
        for (Schedule before = null; !best.equals(before) && !over.getAsBoolean(); ) {
            before = best;
            dropSteps();
            dropNodes();
            shortenWaits();
        }
        return best;
    }

    /** Half of them at a time, then a quarter, and so on; the last ones first, as nothing that comes later needs them. */
    private void dropSteps() {
        for (int group = Math.max(1, best.steps().size() / 2); group > 0; group /= 2) {
            for (int to = best.steps().size(); to > 0; to = Math.min(to - group, best.steps().size())) {
                List<Step> rest = new ArrayList<>(best.steps());
                rest.subList(Math.max(0, to - group), to).clear();
                better(best.with(best.nodes(), rest));
            }
        }
    }

    /** Only while every step still makes sense. */
    private void dropNodes() {
        while (best.nodes() > 3) {
            Schedule smaller = best.with(best.nodes() - 1, best.steps());
            if (!smaller.steps().equals(best.steps()) || !better(smaller)) return;
        }
    }

    private void shortenWaits() {
        for (int i = 0; i < best.steps().size(); i++)
            while (best.steps().get(i) instanceof Step.Pass(int millis) && millis > SHORTEST_WAIT_MS) {
                List<Step> steps = new ArrayList<>(best.steps());
                steps.set(i, new Step.Pass(Math.max(SHORTEST_WAIT_MS, millis / 2)));
                if (!better(best.with(best.nodes(), steps))) break;
            }
    }

    private boolean better(Schedule candidate) {
        for (int i = 0; i < TRIES && !over.getAsBoolean(); i++) {
            if (!fails.test(candidate)) continue;
            best = candidate;
            return true;
        }
        return false;
    }
}
