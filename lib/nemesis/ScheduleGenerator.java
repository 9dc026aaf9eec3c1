package nemesis;

import deploy.Deployment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import nemesis.kinds.FaultDraws;
import nemesis.kinds.FaultKind;
import search.Dice;
import search.FaultSchedule;
import search.ScheduleStep;

/** Draws schedules from the faults that a deployment can have. The same seed and deployment give the same one. */
record ScheduleGenerator(Deployment deployment, List<Integer> targets) {
    private static final int MIN_WAIT_MS = 300;
    private static final int MAX_WAIT_MS = 2000;
    private static final int MAX_OVERLAP = 2;

    /** Draws so many faults. Each kind has its turn before any has a second one. */
    FaultSchedule draw(long seed, List<FaultKind> kinds, int faults) {
        var dice = new Dice(seed);
        var state = new ActiveFaults(deployment.ids());
        // a fault beyond the limit would be left out, and its kind would lose its turn
        boolean limited = deployment.faultModel().redundancy().maxDown()
                < deployment.ids().size();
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
            if (state.undoSteps().size() >= dice.between(1, limited ? 1 : MAX_OVERLAP)) heal(dice, state);
        }
        return new FaultSchedule(seed, deployment.ids().size(), state.taken());
    }

    private Optional<List<ScheduleStep>> drawFault(FaultKind kind, Dice dice, ActiveFaults state) {
        return new FaultDraws(deployment, targets).draw(kind, dice, state::allows);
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
