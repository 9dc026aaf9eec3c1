package hunt.clusters;

import hunt.coverage.Coverage;
import hunt.execution.RoundState;
import hunt.steps.OptionalSteps;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import hunt.steps.TakenStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import kit.verdict.PassRule;
import search.ScheduleStep;

/**
 * The faults that a replay must hit with, in any of its attempts: each kind, and each step that was applied. A step
 * that is always left out, because its node has a fault already, is covered by its kind. If all faults are
 * optional, one of them must hit.
 */
public final class ReplayedFaults {
    private final Script script;
    private final List<ScheduleStep> steps;
    private final Set<Integer> applied = new TreeSet<>();
    private final Set<Integer> hit = new TreeSet<>();
    private boolean showedKnownBug;

    /** The indexes of the steps that attempts have applied, and of those that hit. */
    public record Hits(Set<Integer> applied, Set<Integer> hit, boolean showedKnownBug) {
        public static final Hits NONE = new Hits(Set.of(), Set.of(), false);
    }

    public ReplayedFaults(Script script) {
        this.script = script;
        steps = script.body();
    }

    private static boolean isRequired(ScheduleStep step) {
        return StepSyntax.isFault(step) && !OptionalSteps.isOptional(step);
    }

    public void add(ClusterRun attempt) {
        showedKnownBug |= !attempt.findings().isEmpty();
        List<RoundState> rounds = attempt.rounds();
        for (int turn = 0; turn < rounds.size(); turn++) {
            int index = script.rounds().stream()
                    .limit(script.indexAt(turn))
                    .mapToInt(round -> round.steps().size())
                    .sum();
            for (TakenStep taken : rounds.get(turn).steps()) {
                if (taken.wasBegun() && isRequired(steps.get(index))) applied.add(index);
                if (taken.hasHit()) hit.add(index);
                index++;
            }
        }
    }

    public Hits hits() {
        return new Hits(applied, hit, showedKnownBug);
    }

    public void merge(Hits other) {
        applied.addAll(other.applied);
        hit.addAll(other.hit);
        showedKnownBug |= other.showedKnownBug;
    }

    public Optional<String> gap(Coverage coverage) {
        if (showedKnownBug) return coverage.passRule(List.of()).gap(); // it may cut the steps short
        PassRule rule = coverage.passRule(steps.stream()
                .filter(ReplayedFaults::isRequired)
                .map(ScheduleStep::name)
                .toList());
        if (steps.stream().map(OptionalSteps::unwrap).anyMatch(StepSyntax::isFault)) rule.requireAnyFault();
        applied.forEach(index -> rule.requireFault(name(index)));
        hit.forEach(index -> rule.faultHit(name(index)));
        return rule.gap();
    }

    private String name(int index) {
        return "step " + (index + 1) + ", '" + steps.get(index) + "',";
    }
}
