package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import kit.Case;
import search.ScheduleStep;

/** SIGKILL for all processes of a node. */
final class KillKind extends FaultKind {

    KillKind() {
        super(FaultDescription.endingProcess("kill"));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.kill();
        return FaultHandle.restarting(node);
    }
}
