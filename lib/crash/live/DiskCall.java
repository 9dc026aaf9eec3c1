package crash.live;

import disk.live.LiveFaults;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The part of a system call that concerns one lossy disk. */
public final class DiskCall {
    public final FollowedDisk disk;
    final List<FollowedDisk.BegunSync> syncs = new ArrayList<>();

    private final LiveFaults faults;
    private final long cutsBefore;
    private final long abortsBefore;
    private final long delayNanos;
    private boolean hasMetStall;

    DiskCall(FollowedDisk disk) {
        this.disk = disk;
        faults = disk.live.faults();
        cutsBefore = faults.cuts();
        abortsBefore = faults.fsyncAborts();
        delayNanos = faults.syncDelay().toNanos();
        hasMetStall = faults.isStalled();
    }

    /** Whether a sync of this call is still to be completed. */
    public boolean hasSyncs() {
        return !syncs.isEmpty();
    }

    /** The time that a slow disk adds to a sync. */
    public long delayNanos() {
        return delayNanos;
    }

    /** Whether the call fails, and its syncs are not done. */
    public boolean isAborted() {
        return faults.cuts() != cutsBefore || (delayNanos > 0 && faults.fsyncAborts() != abortsBefore);
    }

    /** A sync that a stall catches in flight counts as begun again, which is the witness of that stall. */
    public void noticeStall() {
        if (faults.isStalled() && !hasMetStall) syncs.forEach(sync -> disk.live.beginSync(sync.path()));
        hasMetStall = faults.isStalled();
    }

    /** Completes the syncs if the disk allows it. Returns whether the call may return. */
    public boolean finish() throws IOException {
        while (!syncs.isEmpty() && !faults.isStalled() && !faults.isDark()) disk.finish(syncs.removeFirst());
        return syncs.isEmpty() && !faults.isDark();
    }
}
