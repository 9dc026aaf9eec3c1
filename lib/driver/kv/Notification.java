package driver.kv;

import java.util.List;

/**
 * One message of the server to one watch.
 *
 * @param progress the revision up to which the watch has had all its changes, or 0
 * @param compacted the oldest revision that is left, if the watch ends because it needs an older one; else 0
 */
public record Notification(int watch, List<Change> changes, long progress, long compacted) {
    public static Notification ofChanges(int watch, List<Change> changes) {
        return new Notification(watch, changes, 0, 0);
    }

    public static Notification ofProgress(int watch, long revision) {
        return new Notification(watch, List.of(), revision, 0);
    }

    public static Notification ofCompaction(int watch, long revision) {
        return new Notification(watch, List.of(), 0, revision);
    }
}
