package nemesis;

import deploy.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Skipped;
import nemesis.kinds.FaultKind;
import search.Dice;
import search.FaultSchedule;
import search.ScheduleStep;

/** Draws schedules from the faults that a deployment can have. The same seed and deployment give the same one. */
public record ScheduleGenerator(Deployment deployment, List<Integer> targets) {
    private static final int MIN_WAIT_MS = 300;
    private static final int MAX_WAIT_MS = 2000;
    /** Enough to find the only link of a large cluster. */
    private static final int DRAWS = 500;

    private static final int MAX_OVERLAP = 2;

    /** The reason for which no target can have this kind of fault. */
    public Optional<String> unavailable(FaultKind kind) {
        if (drawFault(kind, new Dice(0), new ActiveFaults(deployment.ids())).isPresent()) return Optional.empty();
        if (kind.scope() == FaultKind.Scope.NETWORK && deployment.ids().size() == 1)
            return Optional.of(Skipped.NEEDS_PEERS);
        return unavailable(kind, kind.draw(new Dice(0), deployment, targets));
    }

    private Optional<String> unavailable(FaultKind kind, List<ScheduleStep> steps) {
        return steps.stream()
                .flatMap(step -> kind.unavailable(deployment, step).stream())
                .findFirst();
    }

    /** Draws so many faults. Each kind has its turn before any has a second one. */
    FaultSchedule draw(long seed, List<FaultKind> kinds, int faults) {
        var dice = new Dice(seed);
        var state = new ActiveFaults(deployment.ids());
        List<FaultKind> turns = new ArrayList<>();
        for (int i = 0; i < faults; i++) {
            if (turns.isEmpty()) turns.addAll(kinds);
            FaultKind kind = turns.remove(dice.between(0, turns.size() - 1));
            drawFault(kind, dice, state)
                    .or(() -> {
                        heal(dice, state);
                        return drawFault(kind, dice, state);
                    })
                    .ifPresent(steps -> {
                        steps.forEach(state::take);
                        state.take(drawWait(dice));
                    });
            if (state.undoSteps().size() >= dice.between(1, MAX_OVERLAP)) heal(dice, state);
        }
        return new FaultSchedule(seed, deployment.ids().size(), state.taken());
    }

    private Optional<List<ScheduleStep>> drawFault(FaultKind kind, Dice dice, ActiveFaults state) {
        return Stream.generate(() -> kind.draw(dice, deployment, targets))
                .limit(DRAWS)
                .filter(steps -> steps.stream().allMatch(state::allows)
                        && unavailable(kind, steps).isEmpty())
                .findFirst();
    }

    private static void heal(Dice dice, ActiveFaults state) {
        if (state.undoSteps().isEmpty()) return;
        state.undoSteps().forEach(state::take);
        state.take(drawWait(dice));
    }

    private static ScheduleStep drawWait(Dice dice) {
        return ScheduleStep.waiting(dice.between(MIN_WAIT_MS, MAX_WAIT_MS));
    }
}
