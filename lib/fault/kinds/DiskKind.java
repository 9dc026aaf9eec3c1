package fault.kinds;

import cluster.LossyDisk;
import deploy.Deployment;
import java.util.Optional;
import search.ScheduleStep;

/** A kind of fault that needs a lossy disk under the node. */
abstract class DiskKind extends FaultKind {
    DiskKind(FaultDescription description) {
        super(description.with(Trait.NEEDS_LOSSY_DISK));
    }

    LossyDisk disk(Deployment deployment, ScheduleStep step) {
        return deployment.node(step.number(0)).findLossyDisk().orElseThrow();
    }

    @Override
    public Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.node(step.number(0)).findLossyDisk().isPresent()) return Optional.empty();
        return Optional.of("the cluster was not started on lossy disks");
    }
}
