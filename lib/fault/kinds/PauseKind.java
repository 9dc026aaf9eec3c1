package fault.kinds;

import deploy.Deployment;
import fault.Pause;
import kit.Case;
import search.ScheduleStep;

/** SIGSTOP for all processes of a node. */
final class PauseKind extends FaultKind {

    PauseKind() {
        super(FaultDescription.onNode("pause", "resume").with(Trait.DISABLES_NODE, Trait.SILENCES_NODE));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(
                Pause.besideOtherFaults(deployment.node(step.number(0)).process())
                        .in(c));
    }
}
