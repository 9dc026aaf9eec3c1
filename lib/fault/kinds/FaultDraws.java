package fault.kinds;

import deploy.Deployment;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kit.Skipped;
import search.Dice;
import search.ScheduleStep;

/** Finds the faults that some nodes of a deployment can have. */
public record FaultDraws(Deployment deployment, List<Integer> targets) {
    /** Enough to find the only link of a large cluster. */
    private static final int DRAWS = 500;

    public FaultDraws(Deployment deployment) {
        this(deployment, deployment.ids());
    }

    /** Draws the steps of one fault, all of which are available and allowed. */
    public Optional<List<ScheduleStep>> draw(FaultKind kind, Dice dice, Predicate<ScheduleStep> allowed) {
        return Stream.generate(() -> kind.draw(dice, deployment, targets))
                .limit(DRAWS)
                .filter(steps -> steps.stream().allMatch(allowed)
                        && unavailable(kind, steps).isEmpty())
                .findFirst();
    }

    /** The reason for which no target can have this kind of fault. */
    public Optional<String> unavailable(FaultKind kind) {
        if (draw(kind, new Dice(0), _ -> true).isPresent()) return Optional.empty();
        if (kind.has(Trait.ON_NETWORK) && deployment.ids().size() == 1) return Optional.of(Skipped.NEEDS_PEERS);
        return unavailable(kind, kind.draw(new Dice(0), deployment, targets));
    }

    private Optional<String> unavailable(FaultKind kind, List<ScheduleStep> steps) {
        return steps.stream()
                .flatMap(step -> kind.unavailable(deployment, step).stream())
                .findFirst();
    }
}
