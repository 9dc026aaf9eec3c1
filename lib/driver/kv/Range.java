package driver.kv;

import java.util.List;

/**
 * A linearizable read of keys that have the same parent.
 *
 * @param to the first key after the range
 * @param limit the maximum number of keys; 0 for all
 * @param revision the past revision to read; 0 for the current one
 */
public record Range(String from, String to, int limit, long revision) {
    /** The entries are sorted by key. The revision is the store's current one, also after a read of the past. */
    public record Result(List<Change> entries, long revision) {}

    public static Range below(String parent) {
        return new Range(parent + "/", parent + "/~", 0, 0);
    }

    public Range at(long past) {
        return new Range(from, to, limit, past);
    }

    public boolean contains(String key) {
        return key.compareTo(from) >= 0 && key.compareTo(to) < 0;
    }
}
