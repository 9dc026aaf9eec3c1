package nemesis.kinds;

import cluster.LossyDisk;
import deploy.Deployment;
import java.util.Optional;
import search.ScheduleStep;

/** A kind of fault that needs a lossy disk under the node. */
interface DiskKind extends FaultKind {
    @Override
    default boolean needsLossyDisk() {
        return true;
    }

    default LossyDisk disk(Deployment deployment, ScheduleStep step) {
        return deployment.node(step.number(0)).findLossyDisk().orElseThrow();
    }

    @Override
    default Optional<String> unavailable(Deployment deployment, ScheduleStep step) {
        if (deployment.node(step.number(0)).findLossyDisk().isPresent()) return Optional.empty();
        return Optional.of("the cluster was not started on lossy disks");
    }
}
