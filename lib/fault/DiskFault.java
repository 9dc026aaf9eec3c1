package fault;

import cluster.LossyDisk;

/** A fault on the disk of a node. */
interface DiskFault extends Fault {
    LossyDisk disk();

    @Override
    default String target() {
        return disk().name();
    }
}
