package fault;

import cluster.LossyDisk;
import java.time.Duration;

/** No fsync on the disk of a node returns. Witness: the number of fsyncs that the server began meanwhile. */
public record StalledDisk(LossyDisk disk) implements DiskFault {
    @Override
    public Impact watch() {
        return new SlowDisk(disk, Duration.ZERO).watch();
    }

    @Override
    public Witness inject() {
        long before = disk.activity().fsyncs();
        disk.stall(true);
        return new Witness("the disk holds back fsyncs", () -> {
            long held = disk.activity().fsyncs() - before;
            disk.stall(false);
            return held + " fsyncs were held back";
        });
    }
}
