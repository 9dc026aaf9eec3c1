package hunt;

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
final class ReplayedFaults {
    private final List<ScheduleStep> steps;
    private final Set<Integer> applied = new TreeSet<>();
    private final Set<Integer> hit = new TreeSet<>();
    private boolean showedKnownBug;

    ReplayedFaults(Script script) {
        steps = script.rounds().stream()
                .flatMap(round -> round.steps().stream())
                .toList();
    }

    private static boolean isRequired(ScheduleStep step) {
        return StepSyntax.isFault(step) && !OptionalSteps.isOptional(step);
    }

    void add(ClusterRun attempt) {
        showedKnownBug |= !attempt.findings().isEmpty();
        List<TakenStep> taken = attempt.rounds().stream()
                .flatMap(round -> round.steps().stream())
                .toList();
        for (int i = 0; i < taken.size(); i++) {
            if (taken.get(i).wasBegun() && isRequired(steps.get(i))) applied.add(i);
            if (taken.get(i).hasHit()) hit.add(i);
        }
    }

    Optional<String> gap(Coverage coverage) {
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
