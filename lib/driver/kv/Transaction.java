package driver.kv;

import java.util.List;
import java.util.Map;

/**
 * Changes of different keys that take effect at one revision, if all conditions hold.
 *
 * @param expected the revision of the last put that each of these keys must have; 0 if it must be absent
 * @param lease the lease of its puts, or null
 */
public record Transaction(Map<String, Long> expected, List<Change> changes, String lease) {
    /** The revision is that of its changes, or the one at which a condition was false. */
    public record Result(boolean committed, long revision) {}

    public static Transaction of(List<Change> changes) {
        return new Transaction(Map.of(), changes, null);
    }
}
