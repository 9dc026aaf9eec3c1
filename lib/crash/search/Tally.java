package crash.search;

import crash.state.Run;
import disk.CrashKind;
import java.util.EnumMap;
import java.util.Map;

/** Collects the {@link Statistics} from all threads. */
final class Tally {
    private final Map<CrashKind, Long> checkedByKind = new EnumMap<>(CrashKind.class);
    private int recordings;
    private int recoveries;
    private long states;
    private long checked;
    private long failed;
    private Statistics.Listing listing = Statistics.Listing.ALL;

    synchronized void recorded(Run<?> run) {
        recordings++;
        if (run.origin().isPresent()) recoveries++;
    }

    synchronized void listed(int count, Statistics.Listing extent) {
        states += count;
        listing = listing.and(extent);
    }

    synchronized void checked(CrashKind kind, boolean hasFailed) {
        checkedByKind.merge(kind, 1L, Long::sum);
        checked++;
        if (hasFailed) failed++;
    }

    synchronized Statistics snapshot() {
        return new Statistics(recordings, recoveries, states, checked, failed, listing, new EnumMap<>(checkedByKind));
    }
}
