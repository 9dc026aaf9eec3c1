package nemesis.kinds;

import deploy.Deployment;
import fault.StalledDisk;
import java.util.Set;
import kit.Case;
import search.ScheduleStep;

/** No fsync of a node returns. */
final class StalledDiskKind implements DiskKind {

    @Override
    public String name() {
        return "stall-disk";
    }

    @Override
    public String label() {
        return "slow disk";
    }

    @Override
    public Set<String> faultNames() {
        return Set.of("stalled disk");
    }

    @Override
    public Runnable apply(Case c, Deployment deployment, ScheduleStep step) {
        return new StalledDisk(disk(deployment, step)).in(c)::undo;
    }

    @Override
    public String undoneBy() {
        return "fast-disk";
    }
}
