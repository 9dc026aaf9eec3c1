package systems.declared;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import fault.kinds.FaultKinds;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kit.Result.FaultResult;

/** Relates the requests to one cluster to its faults. */
final class FaultTimes {
    /** The labels of the faults that end a process. Each contains those before it. */
    private static final List<String> ENDS = List.of("stop", "kill", "power loss");

    private final List<FaultResult> faults;
    private final long durableAfterMs;
    /** The times in which a change had not become durable when a crash came. */
    private final RangeSet<Long> volatileTimes = TreeRangeSet.create();

    FaultTimes(List<FaultResult> all, Duration durableAfter) {
        // a power loss may not count as a test of the server's syncs, and still have ended it and taken its data
        faults = all.stream()
                .filter(fault -> fault.witness() != null || ENDS.contains(fault.name()))
                .toList();
        durableAfterMs = durableAfter.toMillis();
        if (durableAfterMs > 0)
            for (FaultResult fault : faults)
                if (severity(fault) > 0)
                    volatileTimes.add(Range.closed(lastSafeMs(fault), fault.atMs() + durableAfterMs / 2));
    }

    private static int severity(FaultResult fault) {
        return ENDS.indexOf(FaultKinds.labelOf(fault.name()));
    }

    /** A server needs undisturbed time to sync, so the time before a pause, a partition or a slow disk counts, too. */
    private long lastSafeMs(FaultResult crash) {
        long safeMs = crash.atMs() - durableAfterMs;
        for (FaultResult earlier : faults.reversed())
            if (earlier.atMs() <= crash.atMs() && endMs(earlier) >= safeMs && !isClockStep(earlier))
                safeMs = Math.min(safeMs, earlier.atMs() - durableAfterMs);
        return safeMs;
    }

    private static long endMs(FaultResult fault) {
        return Objects.requireNonNullElse(fault.untilMs(), Long.MAX_VALUE);
    }

    /** Whether the server has promised to keep this change. */
    boolean isOwed(ValueLog.Change change) {
        return change.acknowledgedMs.isPresent()
                && !volatileTimes.intersects(Range.closed(change.sentMs, change.acknowledgedMs.getAsLong()));
    }

    /**
     * The label of the hardest end of a process since then, so that a loss with this cause needs no harder fault.
     * Without one, an earlier end may have left the files in a state that loses later writes.
     */
    Optional<String> causeOfLoss(long sentMs) {
        return hardestEndSince(sentMs).or(() -> hardestEndSince(0));
    }

    private Optional<String> hardestEndSince(long ms) {
        return faults.stream()
                .filter(fault -> severity(fault) >= 0 && fault.atMs() >= ms)
                .map(FaultTimes::severity)
                .max(Integer::compare)
                .map(ENDS::get);
    }

    /** Names the fault that came nearest to a request, and any step of its node's clock before it, which still holds. */
    String nearestTo(ValueLog.Change change) {
        long ms = change.acknowledgedMs.orElse(change.sentMs);
        return faults.stream()
                .min(Comparator.comparingLong(fault -> Math.abs(fault.atMs() - ms)))
                .map(fault -> "the fault nearest to it was the " + fault.name() + " of " + fault.target() + ", "
                        + Math.abs(fault.atMs() - ms) + " ms " + (fault.atMs() < ms ? "earlier" : "later")
                        + (hadClockStep(change.node, ms) ? "; the clock of " + change.node + " had been stepped" : ""))
                .orElse("there was no fault");
    }

    private boolean hadClockStep(Member node, long untilMs) {
        return faults.stream()
                .anyMatch(fault -> isClockStep(fault) && fault.target().equals(node.name()) && fault.atMs() <= untilMs);
    }

    private static boolean isClockStep(FaultResult fault) {
        return fault.name().equals("clock step");
    }

    String last() {
        if (faults.isEmpty()) return "there was no fault";
        return "the last fault was the " + faults.getLast().name() + " of "
                + faults.getLast().target();
    }
}
