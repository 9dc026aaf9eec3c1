package fault.kinds;

import cluster.SimulatedMachine;
import deploy.Deployment;
import java.util.Optional;
import kit.simulated.Simulator;
import search.ScheduleStep;

/** A kind of fault that only the simulator can cause. */
public abstract class SimulatedKind extends FaultKind {
    public static final String NEEDS_SIMULATION = "it needs --simulate";

    SimulatedKind(FaultDescription description) {
        super(description.with(Trait.NEEDS_SIMULATOR, Trait.ON_REQUEST));
    }

    /** The simulator's name for a node. */
    public static String machine(Deployment deployment, int id) {
        return ((SimulatedMachine) deployment.node(id).process().machine()).name();
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        return Simulator.isInside() ? Optional.empty() : Optional.of(NEEDS_SIMULATION);
    }
}
