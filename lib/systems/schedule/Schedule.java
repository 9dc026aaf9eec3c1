package systems.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kit.UsageError;
import search.Dice;
import search.FaultSchedule;
import search.ScheduleRules;
import search.ScheduleStep;

/**
 * The typed steps of one of the {@link RandomRuns}, which depend on the seed alone. Every step does something where it
 * stands: a node is killed that runs, a link is cut that was whole.
 */
public record Schedule(long seed, int nodes, List<Step> steps) {
    /** Clusters of these schedules can be made smaller, down to three nodes. */
    static final ScheduleRules RULES = new ScheduleRules() {
        @Override
        public FaultSchedule withoutIdleSteps(FaultSchedule it) {
            return new Schedule(it.seed(), it.nodes(), Standing.sensible(it.nodes(), parsed(it))).stored();
        }

        @Override
        public boolean allowsSize(int nodes) {
            return nodes >= SMALLEST;
        }
    };

    private static final int SMALLEST = 3;
    private static final int LARGEST = 7;

    public Schedule {
        steps = List.copyOf(steps);
        List<Step> useless = new ArrayList<>(steps);
        Standing.sensible(nodes, steps).forEach(useless::remove);
        if (!useless.isEmpty())
            throw new UsageError(
                    "'%s' has no effect at this position; remove it, or first undo what it repeats: %d nodes: %s"
                            .formatted(useless.getFirst(), nodes, words(steps)));
    }

    /** Three to seven nodes, no more than {@code maxNodes}. */
    public static Schedule drawn(long seed, Alphabet alphabet, int maxNodes) {
        var dice = new Dice(seed);
        int nodes = dice.between(SMALLEST, Math.max(SMALLEST, Math.min(LARGEST, maxNodes)));
        return new Schedule(seed, nodes, alphabet.steps(dice, nodes));
    }

    static Schedule of(FaultSchedule stored) {
        return new Schedule(stored.seed(), stored.nodes(), parsed(stored));
    }

    private static List<Step> parsed(FaultSchedule stored) {
        return stored.steps().stream().map(step -> Step.parse(step.toString())).toList();
    }

    /** The form that all searches store, replay and shrink. */
    FaultSchedule stored() {
        return new FaultSchedule(
                seed,
                nodes,
                steps.stream().map(step -> ScheduleStep.parse(step.toString())).toList());
    }

    private static String words(List<Step> steps) {
        return steps.stream().map(Step::toString).collect(Collectors.joining(", "));
    }

    @Override
    public String toString() {
        return stored().toString();
    }
}
