package driver.kv;

/**
 * A subscription to changes.
 *
 * @param id positive, and unique in its session
 * @param revision the first one to deliver, which may be in the past or the future; 0 to begin now
 */
public record Watch(int id, Kind kind, String key, long revision) {
    public enum Kind {
        /** All changes of the key. */
        KEY,
        /** All changes of the key, and of the keys that begin with it and a slash. */
        RECURSIVE,
        /** The next change of the key. */
        ONE_SHOT
    }

    public boolean covers(String changed) {
        return changed.equals(key)
                || (kind == Kind.RECURSIVE && changed.startsWith(key) && changed.charAt(key.length()) == '/');
    }
}
