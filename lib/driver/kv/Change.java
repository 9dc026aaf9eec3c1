package driver.kv;

/**
 * A put or a deletion of one key. A range read returns the last put of each key.
 *
 * @param value null for a deletion
 * @param revision 0 in a request, and where the store does not tell it
 */
public record Change(String key, String value, long revision) {
    public static Change put(String key, String value) {
        return new Change(key, value, 0);
    }

    public static Change delete(String key) {
        return new Change(key, null, 0);
    }

    public boolean deletes() {
        return value == null;
    }

    public Change at(long committed) {
        return new Change(key, value, committed);
    }

    @Override
    public String toString() {
        return (deletes() ? "deletion of " + key : key + "=" + value) + (revision == 0 ? "" : " @" + revision);
    }
}
