package fault.kinds;

import deploy.Deployment;
import fault.BreakableNode;
import kit.Case;
import kit.Inconclusive;
import search.ScheduleStep;

/** A graceful shutdown, by SIGTERM for most servers. */
final class StopKind extends FaultKind {
    private static final int KILLED = 137;

    StopKind() {
        super(FaultDescription.endingProcess("stop").labelled("stop", "stop", "interrupt"));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        BreakableNode node = deployment.node(step.number(0));
        node.shutDown();
        if (node.process().exitCode() == KILLED && !deployment.faultModel().includes("kill", true))
            throw new Inconclusive(node.process().id() + " did not stop in time and was killed, but its fault model"
                    + " has no kill; give it more time to stop, or leave stop out");
        return FaultHandle.restarting(node);
    }
}
