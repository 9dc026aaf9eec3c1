package hunt.shrinking;

import hunt.clusters.Occurrence;
import hunt.finding.Edits;
import hunt.finding.Rate;
import hunt.runs.Order;
import hunt.steps.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import search.Choices;
import search.Reduction;

/**
 * Tests the candidates of a shrink under several seeds, and adds the passes that need exact runs
 * (docs/reference/simulated-runs.md#simulated-hunts).
 */
final class ExactShrinking implements Shrinker.Subject {
    private static final int MIN_SEEDS = 4;
    private static final int FAILURES_TO_ESTIMATE = 2;
    /** A candidate that fails as often as the script is missed in one trial of twenty. */
    private static final int SEEDS_PER_FAILURE = 3;

    /** A longer script probably has faults that its failure does not need. */
    static final int FEW_FAULTS = 5;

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
        SKIPPING_STEPS(0.6),
        TRYING_EXCERPTS(0.65),
        SIMPLIFYING(0.67),
        DROPPING_PREEMPTIONS(0.7),
        BRANCHING(0.82),
        RECORDING(1),
        MEASURING(1);

        private final double share;

        Phase(double share) {
            this.share = share;
        }
    }

    private final SeededTrials trials;
    private final SmallestRun smallest;
    private final EditReduction edits;
    private final Map<Script, Trials.Answer> notFailed = new HashMap<>();
    private final long faultsAtFirst;
    private final long startMs;
    private final long budgetMs;
    private long phaseEndMs;
    private Rate estimate = Rate.UNKNOWN;
    private boolean hasReproduced;
    private boolean ranOutOfTime;

    /** The host of the trials gets each better result at once, with the run whose files are kept for it. */
    ExactShrinking(SeededTrials trials, Duration budget) {
        this.trials = trials;
        smallest = new SmallestRun(trials);
        edits = new EditReduction(smallest, trials);
        faultsAtFirst = smallest.get().faults();
        startMs = trials.host().elapsedMs();
        budgetMs = budget.toMillis();
    }

    @Override
    public Occurrence smallest() {
        return smallest.get().occurrence();
    }

    @Override
    public boolean reproduce() {
        during(Phase.CUTTING_THE_TAIL, edits::cutTail);
        during(Phase.REPRODUCING, () -> takesFirstOf(suspects(), FIRST_SEEDS));
        enter(Phase.DROPPING_FAULTS);
        return hasReproduced;
    }

    private boolean takesFirstOf(List<Script> scripts, int seedsOfEach) {
        boolean hasFailed = smallest.takes(trials.search(trials.seeded(scripts, seedsOfEach)));
        hasReproduced |= hasFailed;
        return hasFailed;
    }

    @Override
    public BooleanSupplier beginPass(double share) {
        long nowMs = trials.host().elapsedMs();
        trials.endAt(nowMs + (long) (share * (phaseEndMs - nowMs)), startMs + budgetMs);
        return trials::isOver;
    }

    @Override
    public Trials.Answer test(Script simplified) {
        Script candidate = withoutEmptyRounds(simplified);
        if (notFailed.containsKey(candidate)) return notFailed.get(candidate);
        int seeds = seeds();
        SeededTrials.Outcome outcome = trials.search(trials.seeded(List.of(candidate), seeds));
        if (smallest.takes(outcome, this::isWorthIt)) return Trials.Answer.FAILED;
        Trials.Answer answer = Trials.Answer.of(false, outcome.passes() == seeds);
        notFailed.put(candidate, answer);
        return answer;
    }

    /** The search itself says little about the rate, since it takes the luckiest of several scripts. */
    private int seeds() {
        if (estimate.attempts() == 0) estimate = trials.measure(smallest.get().script(), FAILURES_TO_ESTIMATE);
        return Math.max(MIN_SEEDS, SEEDS_PER_FAILURE * estimate.attempts() / Math.max(1, estimate.failures()));
    }

    private static Script withoutEmptyRounds(Script script) {
        List<Script.Part> rounds =
                script.rounds().stream().filter(it -> !it.steps().isEmpty()).toList();
        return rounds.isEmpty() ? script.withOnly(List.of()) : script.withRounds(rounds);
    }

    /** A lucky candidate lowers the rate, which bisections need. Only fewer faults are worth that risk. */
    private boolean isWorthIt(FailedRun next) {
        if (next.faults() < smallest.get().faults()) return true;
        Optional<FailedRun> again =
                trials.search(trials.seeded(List.of(next.script()), seeds())).failed();
        again.ifPresent(trials::discard);
        return again.isPresent();
    }

    @Override
    public void runExactPasses(Runnable shrinkSteps) {
        if (smallest.get().faults() > FEW_FAULTS) during(Phase.SKIPPING_STEPS, edits::skipSteps);
        while (smallest.get().faults() > FEW_FAULTS && movesToFreshCluster()) edits.cutTail();
        enter(Phase.SIMPLIFYING);
        if (hasReproduced || takesFirstOf(List.of(smallest.get().script()), MOST_SEEDS)) {
            giveSecondChance(shrinkSteps);
            Reduction.run(
                    Reduction.halves(smallest.get().preemptedFunctions(_ -> true)), this::failsWithout, trials::isOver);
            giveSecondChance(shrinkSteps);
        }
        during(Phase.DROPPING_PREEMPTIONS, edits::dropPreemptions);
    }

    /** The rate changes with the script, and a candidate may have passed by luck. */
    private void giveSecondChance(Runnable shrinkSteps) {
        estimate = Rate.UNKNOWN;
        notFailed.clear();
        shrinkSteps.run();
    }

    private boolean failsWithout(List<String> functions) {
        List<String> left = new ArrayList<>(smallest.get().preemptedFunctions(_ -> true));
        if (!left.removeAll(functions)) return true;
        return !left.isEmpty() && test(Excerpts.preemptingAt(smallest.get().script(), left)) == Trials.Answer.FAILED;
    }

    @Override
    public Reproduction finish(List<String> ofSteps) {
        FailedRun result = smallest.get();
        List<String> remarks = new ArrayList<>(ofSteps);
        remarks.add("faults in the saved run: " + result.faults() + ", at first " + faultsAtFirst + "; preemptions: "
                + result.run().log().holds().size());
        if (ranOutOfTime) remarks.add("it may shrink further; --shrink-minutes gives more time");
        Occurrence occurrence = result.occurrence();
        List<String> cause = List.of();
        if (result.run().order().kind() != Order.Kind.WARM_UP) {
            enter(Phase.BRANCHING);
            Explanation explanation = Explanation.of(result, trials, () -> enter(Phase.RECORDING));
            cause = explanation.cause();
            remarks.addAll(explanation.remarks());
            occurrence = occurrence.with(explanation.story());
        }
        trials.host()
                .save(
                        result.run(),
                        new Reproduction(occurrence, result.script(), Rate.UNKNOWN, List.copyOf(remarks), cause));
        enter(Phase.MEASURING);
        Rate rate = trials.measure(result.script(), FAILURES_TO_MEASURE);
        if (rate.failures() < rate.attempts())
            remarks.add("the rate is that of the steps under other seeds; a replay of the saved run needs no luck");
        return new Reproduction(occurrence, result.script(), rate, remarks, cause);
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
        enter(hasReproduced ? Phase.TRYING_EXCERPTS : Phase.FINDING_THE_MOMENT);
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
        boolean hasFailed = takesFirstOf(candidates, MOST_SEEDS);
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
        phaseEndMs = startMs + (long) (phase.share * budgetMs);
        trials.endAt(phaseEndMs, startMs + budgetMs);
        trials.host().progress(Choices.word(phase).replace('-', ' '));
    }
}
