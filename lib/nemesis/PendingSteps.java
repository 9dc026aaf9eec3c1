package nemesis;

import deploy.Deployment;
import hunt.StandaloneSteps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.UsageError;
import nemesis.kinds.Trait;
import search.FaultSchedule;
import search.ScheduleRules;
import search.ScheduleStep;
import search.Trial;

/** Validates the schedule of a trial, and hands it to the hunt's interpreter: all at once, or fault by fault. */
public final class PendingSteps {
    /** The rules by which its schedules are shrunk. */
    public static final ScheduleRules RULES = schedule -> {
        var state = new ActiveFaults(faultsOf(schedule)
                .flatMap(step -> ActiveFaults.kindOf(step).syntax().nodes(step).stream())
                .toList());
        schedule.steps().forEach(state::take);
        return schedule.with(state.taken());
    };

    private final Case c;
    private final Deployment deployment;
    private final Trial trial;
    private final Deque<ScheduleStep> pending;

    /** Rejects a schedule that does not fit the deployment, before anything is broken. */
    public PendingSteps(Case c, Deployment deployment, Trial trial) {
        this.c = c;
        this.deployment = deployment;
        this.trial = trial;
        FaultSchedule schedule = trial.schedule().orElseThrow();
        requireFit(schedule);
        pending = new ArrayDeque<>(schedule.steps());
        if (faultsOf(schedule).anyMatch(step -> ActiveFaults.kindOf(step).has(Trait.ON_NETWORK)))
            deployment.network().requireTraffic();
    }

    static Stream<ScheduleStep> faultsOf(FaultSchedule schedule) {
        return schedule.steps().stream().filter(ActiveFaults::isFault);
    }

    private void requireFit(FaultSchedule schedule) {
        if (schedule.nodes() != deployment.ids().size())
            throw new UsageError("the schedule is for " + schedule.nodes() + " nodes, and this cluster has "
                    + deployment.ids().size());
        var model = new ActiveFaults(deployment.ids());
        for (ScheduleStep step : schedule.steps()) {
            if (!model.allows(step))
                throw new UsageError("'" + step
                        + "' has no effect at this position: it names an unknown"
                        + " node, one that has a fault already, or undoes no fault");
            if (ActiveFaults.isFault(step) && ActiveFaults.kindOf(step).has(Trait.DAMAGES_NODE))
                throw new UsageError("only a hunt applies '" + step.name() + "', since the node may not come back");
            if (ActiveFaults.isFault(step) && ActiveFaults.kindOf(step).has(Trait.NEEDS_SIMULATOR))
                throw new UsageError("only a simulated hunt applies '" + step.name() + "'");
            model.take(step);
        }
        faultsOf(schedule)
                .forEach(step -> ActiveFaults.kindOf(step)
                        .unavailable(deployment, step)
                        .ifPresent(reason -> {
                            throw new Skipped("'" + step + "' cannot be applied: " + reason);
                        }));
    }

    /** Takes all remaining steps, and undoes what they leave broken. */
    public StandaloneSteps.Outcome runToEnd() {
        List<ScheduleStep> steps = List.copyOf(pending);
        pending.clear();
        return run(steps);
    }

    /** Takes the steps up to the next fault, and undoes it: as the schedule says, or else before a further fault. */
    public StandaloneSteps.Outcome runNextFault() {
        List<ScheduleStep> steps = new ArrayList<>();
        while (!pending.isEmpty() && missingUndos(steps).isEmpty()) steps.add(pending.pop());
        while (!pending.isEmpty() && !missingUndos(steps).isEmpty() && !ActiveFaults.isFault(pending.peek()))
            steps.add(pending.pop());
        return run(steps);
    }

    public int remainingFaults() {
        return (int) pending.stream().filter(ActiveFaults::isFault).count();
    }

    private List<ScheduleStep> missingUndos(List<ScheduleStep> steps) {
        var model = new ActiveFaults(deployment.ids());
        steps.forEach(model::take);
        return model.undoSteps();
    }

    private StandaloneSteps.Outcome run(List<ScheduleStep> steps) {
        try (var interpreter = new StandaloneSteps(c, deployment)) {
            for (ScheduleStep step : steps) {
                trial.stepBegins();
                interpreter.take(step);
            }
            missingUndos(steps).forEach(interpreter::take);
            return interpreter.finish();
        }
    }
}
