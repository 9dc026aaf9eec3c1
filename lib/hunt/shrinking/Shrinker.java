package hunt.shrinking;

import hunt.clusters.Occurrence;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import search.Reduction;
import search.ScheduleStep;

/** Shrinks the steps of a finding, on any back end (docs/reference/findings.md#shrinking). */
public final class Shrinker {
    private final Subject subject;
    private final Set<String> pinnedChoices;
    /** The ingredients by their subjects. */
    private final Map<String, String> needed = new LinkedHashMap<>();

    private boolean ranOutOfTime;

    /** The part of a back end in one shrink. It saves each smaller failure at once, so that Ctrl-C leaves it. */
    public interface Subject {
        /** Returns whether the finding came again on a fresh cluster. */
        boolean reproduce();

        Occurrence smallest();

        /** Gives a pass this share of the time that is left for steps. Returns the test for its end. */
        BooleanSupplier beginPass(double share);

        /** A candidate that fails reliably becomes the smallest. */
        Trials.Answer test(Script candidate);

        /** Runs the passes that need exact runs. They may shrink the steps again by the given work. */
        default void runExactPasses(Runnable shrinkSteps) {}

        /** Measures the rate of the result, and adds remarks of its own. */
        Reproduction finish(List<String> remarks);
    }

    public Shrinker(Subject subject, Set<String> pinnedChoices) {
        this.subject = subject;
        this.pinnedChoices = pinnedChoices;
    }

    public Reproduction run() {
        if (subject.reproduce()) shrinkSteps();
        subject.runExactPasses(this::shrinkSteps);
        List<String> remarks = new ArrayList<>();
        if (!needed.isEmpty()) remarks.add("needed: " + String.join("; ", new LinkedHashSet<>(needed.values())));
        if (ranOutOfTime) remarks.add("not every ingredient was tested; --shrink-minutes gives more time");
        return subject.finish(remarks);
    }

    private void shrinkSteps() {
        needed.clear();
        ranOutOfTime = false;
        dropEarlierRounds();
        simplify(Simplification::ofBackgroundKinds, 1);
        simplify(Simplification::ofWorkloads, 0.25);
        // first all at once: the suspect alone may have had too little time while the mean was unknown
        simplifyInGroups(it -> List.of(Simplification.ofOtherEpisodes(it)), 0.6);
        simplify(Simplification::ofSuspectEpisode, 0.2);
        for (List<ScheduleStep> before = List.of(); !before.equals(script().body()); ) {
            before = script().body();
            simplify(Simplification::ofFaults, 0.3);
        }
        simplify(Simplification::ofSteps, 0.6);
        simplify(Simplification::ofChoices, 1);
    }

    private Script script() {
        return subject.smallest().script();
    }

    private void dropEarlierRounds() {
        Script script = script();
        if (script.rounds().size() == 1) return;
        var _ = subject.beginPass(0.25);
        if (subject.test(script.withOnly(script.rounds().getLast().steps())) == Trials.Answer.PASSED)
            needed.put("earlier rounds", "the state of earlier rounds");
    }

    private void simplify(Function<Occurrence, List<Simplification>> changes, double share) {
        simplifyInGroups(
                found -> Reduction.halves(changes.apply(found).stream()
                        .filter(it -> Collections.disjoint(it.choices().keySet(), pinnedChoices))
                        .toList()),
                share);
    }

    private void simplifyInGroups(Function<Occurrence, List<List<Simplification>>> groups, double share) {
        BooleanSupplier isOver = subject.beginPass(share);
        while (true) {
            var pass = new Pass();
            boolean isComplete = Reduction.run(
                    groups.apply(subject.smallest()), pass::accepts, () -> pass.wasCut || isOver.getAsBoolean());
            if (pass.wasCut) continue;
            ranOutOfTime |= !isComplete;
            return;
        }
    }

    /** Applies simplifications to the current script. They are out of date once a failure has cut steps off it. */
    private final class Pass {
        private final Script base = script();
        private final List<Simplification> accepted = new ArrayList<>();
        private boolean wasCut;

        boolean accepts(List<Simplification> group) {
            Script candidate = Simplification.apply(
                    Stream.concat(accepted.stream(), group.stream()).toList(), base);
            Simplification first = group.getFirst();
            boolean isIngredient = group.size() == 1 && !first.ingredient().isEmpty();
            // most bugs need some fault, so the last one is dropped only on its own
            if (!isIngredient && hasFaults(script()) && !hasFaults(candidate)) return false;
            Trials.Answer answer = subject.test(candidate);
            if (answer == Trials.Answer.PASSED && isIngredient) needed.putIfAbsent(first.subject(), first.ingredient());
            if (answer != Trials.Answer.FAILED) return false;
            accepted.addAll(group);
            group.forEach(it -> needed.remove(it.subject()));
            noteCutOf(candidate.body());
            return true;
        }

        private void noteCutOf(List<ScheduleStep> planned) {
            int ran = script().body().size();
            wasCut = ran < planned.size();
            planned.stream().skip(ran).forEach(step -> needed.values().removeIf(step.toString()::equals));
        }
    }

    private static boolean hasFaults(Script script) {
        return !StepSyntax.faultsOf(script.body()).isEmpty();
    }
}
