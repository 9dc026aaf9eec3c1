package nemesis.kinds;

import deploy.Deployment;
import java.util.Optional;
import search.ScheduleStep;

/** A kind of fault that needs a lossy disk under the node. */
interface DiskKind extends FaultKind {
    @Override
    default Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.node(step.number(0)).findLossyDisk().isPresent()) return Optional.empty();
        return Optional.of("the cluster was not started on lossy disks");
    }
}
