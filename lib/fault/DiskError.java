package fault;

import cluster.LossyDisk;
import java.util.Optional;

/**
 * One call on the disk of a node fails with EIO. Witness: the disk's count of failed calls.
 *
 * @param call "write" or "fsync"; the pages of a failed fsync stay readable but are never written, as on ext4 and XFS
 */
public record DiskError(LossyDisk disk, String call) implements DiskFault {
    @Override
    public Impact watch() {
        long before = disk.failedCalls();
        return () ->
                disk.failedCalls() > before ? Optional.empty() : Optional.of("it called no " + call + " meanwhile");
    }

    @Override
    public Witness inject() {
        disk.failNext(call);
        return new Witness("the next " + call + " fails", () -> {
            disk.failNext("nothing");
            return disk.failedCalls() + " calls have failed on this disk";
        });
    }
}
