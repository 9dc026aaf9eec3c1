package cluster;

import kit.Skipped;

/** The machine has a mechanism for lossy disks, but does not allow it for this cluster. */
public final class DisksRefused extends Skipped {
    public DisksRefused(String reason) {
        super(reason);
    }
}
