package hunt.clusters;

import hunt.coverage.Coverage;
import hunt.execution.RoundState;
import hunt.steps.OptionalSteps;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import hunt.steps.TakenStep;
import hunt.steps.Trigger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import kit.verdict.PassRule;
import search.ScheduleStep;

/**
 * The faults that a replay must hit with, in any of its attempts: each kind, and each step that was applied. A step
 * that is always left out, because its node has a fault already, is covered by its kind. If all faults are
 * optional, one of them must hit. Each trigger that is not optional must fire.
 */
public final class ReplayedFaults {
    private final Script script;
    private final List<ScheduleStep> steps;
    private final Set<Integer> applied = new TreeSet<>();
    private final Set<Integer> hit = new TreeSet<>();
    private final Set<Integer> fired = new TreeSet<>();
    private boolean showedKnownBug;

    /** The indexes of the steps that attempts have applied, of those that hit, and of the triggers that fired. */
    public record Hits(Set<Integer> applied, Set<Integer> hit, Set<Integer> fired, boolean showedKnownBug) {
        public static final Hits NONE = new Hits(Set.of(), Set.of(), Set.of(), false);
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
                if (taken.hasFired()) fired.add(index);
                if (taken.hasHit()) hit.add(index);
                index++;
            }
        }
    }

    public Hits hits() {
        return new Hits(applied, hit, fired, showedKnownBug);
    }

    public void merge(Hits other) {
        applied.addAll(other.applied);
        hit.addAll(other.hit);
        fired.addAll(other.fired);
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
        for (int index = 0; index < steps.size(); index++)
            if (steps.get(index).name().equals(Trigger.STEP) && !fired.contains(index))
                rule.lacksEvidence(name(index) + " never met its event");
        return rule.gap();
    }

    private String name(int index) {
        return "step " + (index + 1) + ", '" + steps.get(index) + "',";
    }
}
