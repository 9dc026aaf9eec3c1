package hunt.shrinking;

import hunt.finding.Edits;
import hunt.runs.Order;
import hunt.runs.RunLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import search.Reduction;

/** Shrinks a run by edits, which keep all that precedes them. That works however rare the failure is. */
record EditReduction(SmallestRun smallest, SeededTrials trials) {
    /** Besides the run's own seed. */
    private static final int FURTHER_SEEDS = 1;

    /** So many edits in a row may lose the failure. */
    private static final int MAX_MISSES = 6;

    /** Bisects for the step after which a heal and the checks suffice. Those of earlier rounds have passed. */
    void cutTail() {
        if (!smallest.get().isEditable()) return;
        List<RunLog.Step> steps = stepsAfter(smallest.get().occurrence().story().roundMs());
        int tooFew = -1;
        int enough = steps.size();
        while (enough - tooFew > 1 && !trials.isOver()) {
            int count = (tooFew + enough) / 2;
            RunLog.Step cut = steps.get(count);
            if (smallest.takes(search(edits().skippingFrom(cut.number()), cut.atMs()))) enough = count;
            else tooFew = count;
        }
    }

    /** Steps before the given time stay, since the run would not get to its decisive moment without them. */
    void skipStepsAfter(long atMs) {
        if (smallest.get().isEditable()) Reduction.run(Reduction.halves(stepsAfter(atMs)), this::skips, trials::isOver);
    }

    /**
     * Skips faults anywhere in the run, and then its other steps. The remaining steps keep their random draws. It gives
     * up soon if the failure depends on more than those, such as on the exact timing of the nodes.
     */
    void skipSteps() {
        if (!smallest.get().isEditable()) return;
        var misses = new AtomicInteger();
        Predicate<List<RunLog.Step>> counted = steps -> {
            boolean isSkipped = skips(steps);
            misses.set(isSkipped ? 0 : misses.get() + 1);
            return isSkipped;
        };
        BooleanSupplier isOver = () -> trials.isOver() || misses.get() >= MAX_MISSES;
        long faults = smallest.get().faults();
        Reduction.run(Reduction.halves(steps(true)), counted, isOver);
        if (smallest.get().faults() == faults) return;
        misses.set(0);
        Reduction.run(Reduction.halves(steps(false)), counted, isOver);
    }

    private List<RunLog.Step> steps(boolean faults) {
        return stepsAfter(0).stream().filter(step -> step.isFault() == faults).toList();
    }

    private List<RunLog.Step> stepsAfter(long atMs) {
        return smallest.get().run().log().steps().stream()
                .filter(step -> step.atMs() >= atMs)
                .toList();
    }

    private boolean skips(List<RunLog.Step> steps) {
        Edits edits = edits().skipping(steps.stream().map(RunLog.Step::number).toList());
        return smallest.takes(search(edits, steps.getFirst().atMs()));
    }

    /** The latest ones come first, since they change the least. */
    void dropPreemptions() {
        if (smallest.get().isEditable()) Reduction.run(List.of(holds().reversed()), this::drops, trials::isOver);
    }

    private boolean drops(List<RunLog.Hold> latestFirst) {
        Edits edits = edits().dropping(latestFirst.stream().map(RunLog.Hold::id).toList());
        return smallest.takes(
                search(edits, latestFirst.getLast().period().fromMs()),
                next -> next.run().log().holds().size() < holds().size());
    }

    private List<RunLog.Hold> holds() {
        return smallest.get().run().log().holds();
    }

    private Edits edits() {
        return smallest.get().edits();
    }

    private SeededTrials.Outcome search(Edits edits, long changeMs) {
        List<Order> orders = new ArrayList<>(List.of(smallest.get().edited(edits)));
        orders.addAll(trials.branched(orders.getFirst(), changeMs + 1, FURTHER_SEEDS));
        return trials.search(orders);
    }
}
