package hunt;

import deploy.Deployment;
import fault.kinds.FaultKinds;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.execution.StepRunner;
import hunt.execution.Watchdog;
import hunt.steps.TakenStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import kit.Case;
import search.ScheduleStep;

/**
 * The hunt's interpreter for a cluster that a case has started itself. Steps name their nodes by number. Whenever no
 * fault is left, every node that had one must serve.
 */
public final class StandaloneSteps implements AutoCloseable {
    private final Case c;
    private final Deployment deployment;
    private final StepRunner runner;
    private final List<TakenStep> taken = new ArrayList<>();
    private final Set<Integer> recovering = new TreeSet<>();

    /** The names of the faults that hit the server, and the reason for the last miss. */
    public record Outcome(Set<String> hits, Optional<String> lastMiss) {}

    public StandaloneSteps(Case c, Deployment deployment) {
        this.c = c;
        this.deployment = deployment;
        var target = new SimpleTarget(deployment, Map.of(), false, Round::applyFaults);
        // the watchdog is never started, since the case has its own deadline
        runner = new StepRunner(c, target, new Coverage(new Pace()), new Watchdog(c, () -> {}));
    }

    /** Takes a step. The case is skipped if the cluster turns out to be unable to have its fault. */
    public void take(ScheduleStep step) {
        c.trail().note("step: " + step);
        var current = new TakenStep(step);
        taken.add(current);
        runner.take(current);
        if (current.refusal().isPresent()) throw current.refusal().get();
        FaultKinds.find(step.name())
                .ifPresent(kind -> recovering.addAll(kind.syntax().nodes(step)));
        if (!runner.isHealed()) return;
        recovering.forEach(id -> deployment.node(id).awaitReady());
        recovering.clear();
    }

    /** Takes these steps, and then undoes their faults. */
    public Outcome takeAll(List<ScheduleStep> steps) {
        steps.forEach(this::take);
        take(ScheduleStep.parse("recover"));
        return finish();
    }

    /** Waits until the copies of a healed cluster are restored, if its fault model asks for that. */
    public Outcome finish() {
        runner.awaitCopies();
        Set<String> hits = taken.stream()
                .filter(TakenStep::hasHit)
                .map(it -> it.step().name())
                .collect(Collectors.toSet());
        return new Outcome(hits, runner.lastMiss());
    }

    @Override
    public void close() {
        runner.close();
    }
}
