package hunt.shrinking;

import hunt.clusters.Occurrence;
import hunt.finding.Rate;
import hunt.steps.Script;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import search.Reduction;

/** Shrinks the script of a simulated run. Each candidate runs on a fresh cluster, under several seeds. */
final class ScriptReduction {
    private static final int MIN_SEEDS = 4;
    private static final int FAILURES_TO_MEASURE = 2;

    /** A candidate that fails as often as the script is missed in one trial of twenty. */
    private static final int SEEDS_PER_FAILURE = 3;

    private final SmallestRun smallest;
    private final SeededTrials trials;
    private final Set<String> pinnedChoices;
    private final Set<Script> tried = new HashSet<>();

    private boolean hasReproduced;
    private Rate rate = Rate.UNKNOWN;

    ScriptReduction(SmallestRun smallest, SeededTrials trials, Set<String> pinnedChoices) {
        this.smallest = smallest;
        this.trials = trials;
        this.pinnedChoices = pinnedChoices;
    }

    boolean hasReproduced() {
        return hasReproduced;
    }

    /** Takes the first of the scripts that fails. */
    boolean reproduces(List<Script> scripts, int seedsOfEach) {
        SeededTrials.Outcome outcome = trials.search(trials.seeded(scripts, seedsOfEach));
        if (!smallest.takes(outcome)) return false;
        hasReproduced = true;
        return true;
    }

    /** The search itself says little about the rate, since it takes the luckiest of several scripts. */
    private int seeds() {
        if (rate.attempts() == 0) rate = trials.measure(smallest.get().script(), FAILURES_TO_MEASURE);
        return Math.max(MIN_SEEDS, SEEDS_PER_FAILURE * rate.attempts() / Math.max(1, rate.failures()));
    }

    /** Each call measures the rate anew, and gives the candidates that have passed another chance. */
    void dropFaults() {
        tried.clear();
        rate = Rate.UNKNOWN;
        simplify(Simplification::ofBackgroundKinds);
        simplify(Simplification::ofOtherEpisodes);
        simplify(Simplification::ofSteps);
    }

    void dropPreemptedFunctions() {
        if (!hasReproduced()) return;
        Reduction.run(
                Reduction.halves(smallest.get().preemptedFunctions(_ -> true)), this::failsWithout, trials::isOver);
    }

    private boolean failsWithout(List<String> functions) {
        List<String> left = new ArrayList<>(smallest.get().preemptedFunctions(_ -> true));
        if (!left.removeAll(functions)) return true;
        return !left.isEmpty() && accepts(Excerpts.preemptingAt(smallest.get().script(), left));
    }

    void simplifyRest() {
        simplify(Simplification::ofWorkloads);
        simplify(Simplification::ofFaults);
        simplify(Simplification::ofChoices);
    }

    /** Starts anew after each success, since the failure may have cut steps off, or pinned their aims. */
    private void simplify(Function<Occurrence, List<Simplification>> changes) {
        while (hasReproduced()) {
            FailedRun base = smallest.get();
            List<Simplification> all = changes.apply(base.occurrence()).stream()
                    .filter(it -> Collections.disjoint(it.choices().keySet(), pinnedChoices))
                    .toList();
            Reduction.run(
                    Reduction.halves(all),
                    group -> accepts(Simplification.apply(group, base.script())),
                    () -> trials.isOver() || !smallest.get().equals(base));
            if (smallest.get().equals(base)) return;
        }
    }

    private boolean accepts(Script simplified) {
        Script candidate = withoutEmptyRounds(simplified);
        if (!tried.add(candidate)) return false;
        return smallest.takes(trials.search(trials.seeded(List.of(candidate), seeds())), this::isWorthIt);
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
}
