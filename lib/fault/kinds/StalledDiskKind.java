package fault.kinds;

import deploy.Deployment;
import fault.StalledDisk;
import kit.Case;
import search.ScheduleStep;

/** No fsync of a node returns. */
final class StalledDiskKind extends DiskKind {

    StalledDiskKind() {
        super(FaultDescription.onNode("stall-disk", "fast-disk")
                .labelled("slow disk", "stalled disk")
                .with(Trait.DISABLES_NODE));
    }

    @Override
    public FaultHandle apply(Case c, Deployment deployment, ScheduleStep step) {
        return FaultHandle.of(new StalledDisk(disk(deployment, step)).in(c));
    }
}
