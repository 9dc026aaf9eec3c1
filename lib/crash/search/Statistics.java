package crash.search;

import com.google.common.collect.Comparators;
import disk.CrashKind;
import java.time.Duration;
import java.util.Map;

/**
 * The work of a search so far. States with one image in one recording count once.
 *
 * @param recordings with those of recoveries
 * @param states those listed
 * @param checkedByKind each state counts for the mildest crash that leaves it
 */
public record Statistics(
        int recordings,
        int recoveries,
        long states,
        long checked,
        long failed,
        Listing listing,
        Map<CrashKind, Long> checkedByKind) {
    /** The part of the model's states that was listed. */
    public enum Listing {
        ALL,
        /** All but some torn writes: each place has some of each kind, but the subsets of its pages are too many. */
        SOME_TEARS,
        SOME;

        Listing and(Listing other) {
            return Comparators.max(this, other);
        }
    }

    /** Whether each listed state was checked, and only torn writes were left out of the list. */
    public boolean exhaustive() {
        return listing != Listing.SOME && checked > 0 && checked == states;
    }

    /** Whether the search becomes exhaustive within the limit, at the pace that it has had for the elapsed time. */
    public boolean canExhaust(Duration elapsed, Duration limit) {
        return listing != Listing.SOME && elapsed.multipliedBy(states).compareTo(limit.multipliedBy(checked)) < 0;
    }
}
