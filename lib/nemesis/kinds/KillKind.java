package nemesis.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import kit.Case;
import search.ScheduleStep;

/** SIGKILL for all processes of a node. */
final class KillKind implements FaultKind {

    @Override
    public String name() {
        return "kill";
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.kill();
        return node::launch;
    }

    @Override
    public boolean endsProcessAtOnce() {
        return true;
    }

    @Override
    public String undoneBy() {
        return "restart";
    }
}
