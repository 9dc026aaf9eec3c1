package hunt.shrinking;

import hunt.clusters.Occurrence;
import hunt.finding.Edits;
import hunt.finding.Rate;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.steps.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import search.Choices;

/** Shrinks, measures and explains the finding of a simulated run (docs/reference/simulated-runs.md#simulated-hunts). */
public final class RunShrinker {
    private static final int FEW_FAULTS = 5;
    private static final int FIRST_SEEDS = 2;
    private static final int MOST_SEEDS = 200;
    private static final int BRANCHES_TO_LOCATE = 4;
    private static final int NEAR_MS = 50;
    private static final int FAILURES_TO_MEASURE = 10;

    /** Each phase ends by this share of the budget, and leaves its unused time to the next. */
    private enum Phase {
        CUTTING_THE_TAIL(0.15),
        REPRODUCING(0.25),
        DROPPING_FAULTS(0.4),
        FINDING_THE_MOMENT(0.45),
        TRYING_EXCERPTS(0.65),
        SIMPLIFYING(0.67),
        DROPPING_PREEMPTIONS(0.7),
        BRANCHING(0.88),
        RECORDING(1),
        MEASURING(1);

        private final double share;

        Phase(double share) {
            this.share = share;
        }
    }

    private final SeededTrials trials;
    private final BiConsumer<Run, Reproduction> saver;
    private final SmallestRun smallest;
    private final EditReduction edits;
    private final ScriptReduction scripts;
    private final long startMs;
    private final long budgetMs;
    private boolean ranOutOfTime;

    /** The saver gets each better result at once, with the run whose files are kept for it. */
    public RunShrinker(
            FailedRun first,
            SeededTrials trials,
            Set<String> pinnedChoices,
            Duration budget,
            BiConsumer<Run, Reproduction> saver) {
        this.trials = trials;
        this.saver = saver;
        smallest = new SmallestRun(first, trials, saver);
        edits = new EditReduction(smallest, trials);
        scripts = new ScriptReduction(smallest, trials, pinnedChoices);
        startMs = trials.host().elapsedMs();
        budgetMs = budget.toMillis();
    }

    public void run() {
        long faultsAtFirst = smallest.get().faults();
        shrink();
        FailedRun result = smallest.get();
        List<String> remarks = new ArrayList<>();
        remarks.add("faults in the saved run: " + result.faults() + ", at first " + faultsAtFirst + "; preemptions: "
                + result.run().log().holds().size());
        if (ranOutOfTime) remarks.add("it may shrink further; --shrink-minutes gives more time");
        Occurrence occurrence = result.occurrence();
        if (result.run().order().kind() != Order.Kind.WARM_UP) {
            enter(Phase.BRANCHING);
            Explanation explanation = Explanation.of(result, trials, () -> enter(Phase.RECORDING));
            remarks.addAll(explanation.remarks());
            occurrence = occurrence.with(explanation.story());
        }
        saver.accept(result.run(), new Reproduction(occurrence, result.script(), Rate.UNKNOWN, List.copyOf(remarks)));
        enter(Phase.MEASURING);
        Rate rate = trials.measure(result.script(), FAILURES_TO_MEASURE);
        if (rate.failures() < rate.attempts())
            remarks.add("the rate is that of the steps under other seeds; a replay of the saved run needs no luck");
        saver.accept(result.run(), new Reproduction(occurrence, result.script(), rate, remarks));
    }

    private void shrink() {
        during(Phase.CUTTING_THE_TAIL, edits::cutTail);
        during(Phase.REPRODUCING, () -> scripts.reproduces(suspects(), FIRST_SEEDS));
        during(Phase.DROPPING_FAULTS, scripts::dropFaults);
        while (smallest.get().faults() > FEW_FAULTS && movesToFreshCluster()) edits.cutTail();
        during(Phase.SIMPLIFYING, () -> {
            if (!scripts.hasReproduced())
                scripts.reproduces(List.of(smallest.get().script()), MOST_SEEDS);
            scripts.dropFaults();
            scripts.dropPreemptedFunctions();
            scripts.simplifyRest();
            scripts.dropFaults();
        });
        during(Phase.DROPPING_PREEMPTIONS, edits::dropPreemptions);
    }

    private List<Script> suspects() {
        Script whole = smallest.get().script();
        Stream<Script> longer =
                Stream.of(whole.withOnly(whole.rounds().getLast().steps()), whole);
        return Stream.concat(Excerpts.around(whole, whole.body().size()).stream(), longer)
                .distinct()
                .toList();
    }

    /** A rare race vanishes with any change before it. So the few steps that led to it get many seeds of their own. */
    private boolean movesToFreshCluster() {
        enter(scripts.hasReproduced() ? Phase.TRYING_EXCERPTS : Phase.FINDING_THE_MOMENT);
        Optional<Edits.Period> moment = Optional.of(smallest.get())
                .filter(FailedRun::isEditable)
                .flatMap(failed -> trials.branchesOf(failed).likely(BRANCHES_TO_LOCATE))
                .filter(it -> !it.isAtStart())
                .map(Branches.Moment::period);
        moment.ifPresent(period -> edits.skipStepsAfter(period.toMs()));
        enter(Phase.TRYING_EXCERPTS);
        long faults = smallest.get().faults();
        List<Script> candidates = moment.map(this::excerptsAt).orElseGet(this::suspects).stream()
                .filter(script -> Excerpts.faultsOf(script) < faults)
                .toList();
        boolean hasFailed = scripts.reproduces(candidates, MOST_SEEDS);
        ranOutOfTime |= trials.isOver();
        return hasFailed && smallest.get().faults() < faults;
    }

    /** They preempt at the functions at which threads were held around that moment. */
    private List<Script> excerptsAt(Edits.Period moment) {
        FailedRun failed = smallest.get();
        var near = new Edits.Period(moment.fromMs() - NEAR_MS, moment.toMs() + NEAR_MS);
        List<String> functions = failed.preemptedFunctions(near::overlaps);
        Script script = functions.isEmpty() ? failed.script() : Excerpts.preemptingAt(failed.script(), functions);
        return Excerpts.around(script, failed.stepsBefore(moment.toMs()));
    }

    private void during(Phase phase, Runnable work) {
        enter(phase);
        work.run();
        ranOutOfTime |= trials.isOver();
    }

    private void enter(Phase phase) {
        trials.endAt(startMs + (long) (phase.share * budgetMs), startMs + budgetMs);
        trials.host().progress(Choices.word(phase).replace('-', ' '));
    }
}
