package hunt.simulated;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import hunt.corpus.Explored;
import hunt.corpus.HuntMemory;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.steps.Repertoire;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import kit.Case;

/** Orders drawn runs until the time is over, each with the knowledge of those that have ended. */
final class RunSearch {
    /** For each fault of {@code --faults} that has not hit when the time is over. */
    private static final int OVERTIME_RUNS = 3;

    private static final long SAVE_INTERVAL_MS = 30_000;

    private final Case c;
    private final RunPool pool;
    private final RunResults results;
    private final HuntMemory memory;
    private final SplittableRandom seeds;
    private final Multiset<String> overtime = HashMultiset.create();
    private Explored known;
    private long savedAtMs;
    private int turn;

    RunSearch(Case c, RunPool pool, RunResults results, HuntMemory memory) {
        this.c = c;
        this.pool = pool;
        this.results = results;
        this.memory = memory;
        seeds = new SplittableRandom(c.seed());
    }

    /** At the end of the time, the runs under way heal and are checked. Those for overdue faults stay whole. */
    void run(long timeMs, BooleanSupplier foundEnough) {
        known = memory.explored();
        long endMs = c.elapsedMs() + timeMs;
        pool.endFaultsWhen(order -> order.steps().isEmpty() && c.elapsedMs() >= endMs);
        try {
            pool.runAll(() -> nextOrder(endMs), results::needsFiles, run -> {
                learnFrom(run);
                return !foundEnough.getAsBoolean();
            });
        } finally {
            pool.endFaultsWhen(_ -> false);
            memory.save(() -> known);
        }
    }

    private Optional<Order> nextOrder(long endMs) {
        if (results.coverage.cannotHaveFaults()) return Optional.empty();
        boolean isOver = c.elapsedMs() >= endMs || turn >= c.options().hunt().rounds();
        if (turn == 0 || !isOver) return Optional.of(draw(List.of()));
        Optional<String> overdue = results
                .coverage
                .untested(Repertoire.named(c.options().hunt().faults()))
                .stream()
                .filter(name -> overtime.count(name) < OVERTIME_RUNS)
                .findFirst();
        overdue.ifPresent(overtime::add);
        return overdue.map(name -> draw(List.of(name)));
    }

    private Order draw(List<String> onlyFaults) {
        return Order.draw(seeds.nextLong(), turn++, known.forPlanning(), onlyFaults);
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
