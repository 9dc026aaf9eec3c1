package fault.kinds;

import cluster.Node;
import fault.ThreadFault;
import fault.kinds.FaultSyntax.Parameter;
import java.util.List;
import search.ScheduleStep;

/** The threads of a node run by drawn priorities, with change points. */
final class PrioritizeKind extends ThreadKind {
    private static final List<Integer> CALLS_PER_CHANGE = List.of(4, 30, 300);

    PrioritizeKind() {
        super("sim.prioritize", Parameter.positive("CALLS").drawnFrom(CALLS_PER_CHANGE));
    }

    @Override
    ThreadFault faultOn(Node node, ScheduleStep step) {
        return ThreadFault.prioritize(node, step.number(1));
    }
}
