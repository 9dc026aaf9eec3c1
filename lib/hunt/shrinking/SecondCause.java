package hunt.shrinking;

import hunt.runs.Order;
import hunt.steps.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Looks for a second bug behind a symptom. It runs the steps of the symptom's other occurrences without the faults
 * that the shrunk finding needs.
 */
record SecondCause(SeededTrials trials, Script shrunk, Trials.Limit limit) {
    private static final int SEEDS_OF_EACH = 2;
    private static final int CONTROL_SEEDS = 6;

    /** The host of the trials gets the run, if there is one. */
    void find() {
        Need.mainOf(shrunk)
                .ifPresent(need -> failureWithout(need).ifPresent(failed -> {
                    if (outagesExplainBoth(failed.script())) trials.discard(failed);
                    else trials.host().addSecondCause(failed, "without " + need.words());
                }));
    }

    private Optional<FailedRun> failureWithout(Need need) {
        List<Order> orders = new ArrayList<>();
        List<Script> scripts = new ArrayList<>();
        for (FailedRun repeat : trials.host().repeats())
            if (Need.of(repeat.script()).contains(need)) scripts.add(Simplification.without(need, repeat.script()));
            else orders.add(repeat.run().order());
        orders.addAll(trials.seeded(scripts, SEEDS_OF_EACH));
        return trials.experiment(orders, limit).failed();
    }

    /** A bug that only needs a node to be away, as for an election, shows after a kill and in a partition alike. */
    private boolean outagesExplainBoth(Script other) {
        return Set.of(Need.RESTART, Need.OUTAGE).containsAll(Need.of(shrunk))
                && failsByOutages(shrunk)
                && failsByOutages(other);
    }

    /** In doubt it does, since a duplicate finding wastes its reader's time. */
    private boolean failsByOutages(Script script) {
        if (Set.of(Need.OUTAGE).containsAll(Need.of(script))) return true;
        List<Order> orders = trials.seeded(List.of(Simplification.withOnlyOutages(script)), CONTROL_SEEDS);
        SeededTrials.Outcome outcome = trials.experiment(orders, limit);
        outcome.failed().ifPresent(trials::discard);
        return outcome.failed().isPresent() || outcome.passes() == 0;
    }
}
