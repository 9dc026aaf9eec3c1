package fault.kinds;

import cluster.Node;
import deploy.Deployment;
import fault.ThreadFault;
import fault.kinds.FaultSyntax.Parameter;
import java.util.List;
import search.Dice;
import search.ScheduleStep;

/** The threads of a node run by drawn priorities, with change points. */
final class PrioritizeKind extends ThreadKind {
    private static final List<Integer> CALLS_PER_CHANGE = List.of(4, 30, 300);

    PrioritizeKind() {
        super("sim.prioritize", Parameter.positive("CALLS"));
    }

    @Override
    public List<ScheduleStep> draw(Dice dice, Deployment deployment, List<Integer> targets) {
        return List.of(ScheduleStep.of(name(), dice.oneOf(targets), dice.oneOf(CALLS_PER_CHANGE)));
    }

    @Override
    ThreadFault faultOn(Node node, ScheduleStep step) {
        return ThreadFault.prioritize(node, step.number(1));
    }
}
