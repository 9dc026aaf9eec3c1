package fault.kinds;

import deploy.Deployment;
import java.util.Optional;
import kit.Case;
import kit.simulated.SimulatedNetwork;
import search.ScheduleStep;

/** A node crashes and starts again at once. The new connections of its peers wait for the new process. */
final class QuickRestartKind extends SimulatedKind {
    private final FaultKind crash;

    QuickRestartKind(String name, FaultKind crash) {
        super(describe(name, crash));
        this.crash = crash;
    }

    private static FaultDescription describe(String name, FaultKind crash) {
        FaultDescription restart = FaultDescription.untilRestart(name)
                .aimedFormOf(crash.name())
                .labelled(crash.description().label())
                .with(Trait.MOMENTARY);
        return crash.has(Trait.LOSES_POWER) ? restart.with(Trait.LOSES_POWER, Trait.NEEDS_LOSSY_DISK) : restart;
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        return super.unavailable(deployment, step).or(() -> crash.unavailable(deployment, step));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        int node = step.number(0);
        for (int peer : deployment.ids())
            if (peer != node) SimulatedNetwork.awaitListeners(machine(deployment, peer), machine(deployment, node));
        return crash.apply(c, deployment, step);
    }
}
