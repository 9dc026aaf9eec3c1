package nemesis.kinds;

import deploy.Deployment;
import fault.Pause;
import kit.Case;
import search.ScheduleStep;

/** SIGSTOP for all processes of a node. */
final class PauseKind implements FaultKind {

    @Override
    public String name() {
        return "pause";
    }

    @Override
    public boolean silencesNode() {
        return true;
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        return Pause.besideOtherFaults(deployment.node(step.number(0)).process())
                .in(c)::undo;
    }

    @Override
    public String undoneBy() {
        return "resume";
    }
}
