package hunt.shrinking;

import fault.kinds.PreemptKind;
import hunt.steps.Expectation;
import hunt.steps.OptionalSteps;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import search.ScheduleStep;

/** Short scripts for a fresh cluster, from the steps around a moment of a long one. */
final class Excerpts {
    private static final List<Integer> FAULTS_BEFORE = List.of(1, 2, 3, 5, 8);
    private static final int MAX_FAULTS_AFTER = 2;
    private static final int FUNCTIONS_ARGUMENT = 1;

    /** A fresh cluster has no log to compact, and no snapshot. */
    private static final ScheduleStep FILL = ScheduleStep.parse("await 60 writes");

    private Excerpts() {}

    /** Counts the faults and actions that have hit. */
    static long faultsOf(Script script) {
        return script.body().stream().filter(Excerpts::isHit).count();
    }

    private static boolean isHit(ScheduleStep step) {
        return !OptionalSteps.isOptional(step)
                && !StepSyntax.faultsOf(List.of(step)).isEmpty();
    }

    /** The faults in the background are many, and do not count for the length of an excerpt. */
    private static boolean isMain(ScheduleStep step) {
        return isHit(step) && !StepSyntax.isInBackground(step);
    }

    /** The moment follows so many steps. The shortest excerpts come first. */
    static List<Script> around(Script whole, int stepsBefore) {
        int moment = stepsBefore;
        for (Script.Part round : whole.rounds()) {
            if (moment <= round.steps().size()) return withinRound(whole.withRounds(List.of(round)), moment);
            moment -= round.steps().size();
        }
        return List.of();
    }

    private static List<Script> withinRound(Script round, int moment) {
        List<ScheduleStep> steps = round.body();
        List<Script> all = new ArrayList<>();
        for (int faults : FAULTS_BEFORE) {
            int start = start(steps, moment, faults);
            for (int faultsAfter : List.of(0, MAX_FAULTS_AFTER)) {
                List<ScheduleStep> excerpt = new ArrayList<>(threadFaults(steps.subList(0, start)));
                excerpt.addAll(steps.subList(start, end(steps, moment, faultsAfter)));
                if (faultsAfter > 0) excerpt.addFirst(FILL);
                all.add(round.withOnly(excerpt).repeated(1));
            }
        }
        return all.stream().distinct().toList();
    }

    /** The first fault keeps the steps that aim it. */
    private static int start(List<ScheduleStep> steps, int moment, int faults) {
        int start = moment;
        for (int seen = 0; start > 0 && seen < faults; start--) if (isMain(steps.get(start - 1))) seen++;
        while (start > 0 && prepares(steps.get(start - 1))) start--;
        return start;
    }

    private static boolean prepares(ScheduleStep step) {
        return !isMain(step) && !step.name().equals("recover");
    }

    private static int end(List<ScheduleStep> steps, int moment, int faults) {
        return IntStream.range(moment, steps.size())
                .filter(index -> isMain(steps.get(index)))
                .skip(faults)
                .findFirst()
                .orElse(steps.size());
    }

    /** Faults of threads outlast a recovery, so the latest of each kind may still be in force. */
    private static Collection<ScheduleStep> threadFaults(List<ScheduleStep> earlier) {
        Map<String, ScheduleStep> byKind = new TreeMap<>();
        for (ScheduleStep step : earlier) {
            if (Expectation.of(step).isPresent() || step.toString().equals("await catch-up")) byKind.clear();
            if (List.of(PreemptKind.NAME, "sim.prioritize").contains(step.name())) byKind.put(step.name(), step);
        }
        return byKind.values();
    }

    /** The script preempts only at these functions, in place of a sample. */
    static Script preemptingAt(Script script, List<String> functions) {
        return Simplification.replaceSteps(script, step -> Stream.of(preemptingAt(step, functions)));
    }

    private static ScheduleStep preemptingAt(ScheduleStep step, List<String> functions) {
        if (!step.name().equals(PreemptKind.NAME)) return step;
        List<String> arguments = new ArrayList<>(step.arguments());
        arguments.set(FUNCTIONS_ARGUMENT, String.join("|", functions));
        return new ScheduleStep(PreemptKind.NAME, arguments);
    }
}
