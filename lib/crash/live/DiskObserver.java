package crash.live;

import disk.FileOp;
import java.io.IOException;

/** Is told what is about to happen to a {@link FollowedDisk}. */
public interface DiskObserver {
    DiskObserver NONE = new DiskObserver() {};

    /**
     * Precedes each operation while the disk has power.
     *
     * @param call its name, such as "rename"
     */
    default void beforeOperation(FollowedDisk disk, String call, String path, FileOp op) throws IOException {}

    default void beforePowerLoss(FollowedDisk disk) {}
}
