package hunt.simulated;

import com.google.common.collect.MapMaker;
import hunt.corpus.Explored;
import hunt.corpus.HuntMemory;
import hunt.lifecycle.HuntState;
import hunt.lifecycle.SearchBudget;
import hunt.runs.Order;
import hunt.runs.Run;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import kit.Case;

/** Orders drawn runs until the time is over, each with the knowledge of those that have ended. */
final class RunSearch {
    private static final long SAVE_INTERVAL_MS = 30_000;

    private final Case c;
    private final RunPool pool;
    private final RunResults results;
    private final HuntMemory memory;
    private final SplittableRandom seeds;
    private final SearchBudget budget;
    private final long endMs;
    private final HuntState hunt;
    /** Not the repetitions that diagnose a run, which must keep all its faults. */
    private final Set<Order> drawn =
            Collections.newSetFromMap(new MapMaker().weakKeys().makeMap());

    private Explored known;
    private long savedAtMs;
    private int turn;

    RunSearch(HuntState hunt, RunPool pool, RunResults results, long limitMs) {
        this.hunt = hunt;
        this.pool = pool;
        this.results = results;
        c = hunt.c;
        memory = hunt.memory;
        known = memory.explored();
        seeds = new SplittableRandom(c.seed());
        endMs = searchedMs() + limitMs;
        budget = new SearchBudget(hunt, () -> turn > 0 && isOver(), () -> turn);
    }

    /** At the end of the time, the runs under way heal and are checked. Those for overdue faults stay whole. */
    void run() {
        pool.endFaultsWhen(order -> drawn.contains(order) && order.steps().isEmpty() && isOver());
        try {
            pool.runAll(this::nextOrder, results::needsFiles, run -> {
                learnFrom(run);
                return !hunt.foundEnough();
            });
        } finally {
            pool.endFaultsWhen(_ -> false);
            memory.save(() -> known);
        }
    }

    private boolean isOver() {
        return searchedMs() >= endMs || hunt.times.left().isNegative();
    }

    /** The clock of the search stands still during a diagnosis. */
    private long searchedMs() {
        return c.elapsedMs() - results.savedRuns.syncCauses.spentMs();
    }

    private Optional<Order> nextOrder() {
        if (!budget.goesOn()) return Optional.empty();
        List<String> onlyFaults = budget.takeOverdueFault().stream().toList();
        Order order = results.savedRuns.syncCauses.repaired(
                Order.draw(seeds.nextLong(), turn++, known.forPlanning(), onlyFaults));
        drawn.add(order);
        return Optional.of(order);
    }

    private void learnFrom(Run run) {
        results.add(run);
        c.progress(results.headline());
        known = known.plus(run.report().learnt());
        if (c.elapsedMs() < savedAtMs + SAVE_INTERVAL_MS) return;
        savedAtMs = c.elapsedMs();
        memory.save(() -> known);
    }
}
