package hunt.coverage;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The {@link Coverage} of one simulated run, which the hunt adds to its own.
 *
 * @param tested the faults that hit in a decided round
 * @param undecided the reason for each round that no repetition has settled
 */
public record RunCoverage(
        Totals totals,
        Requests.Counts requests,
        Map<TimeProfile.Phase, Long> spentMs,
        Map<String, Long> situations,
        Map<String, Long> faults,
        Set<String> tested,
        Map<String, String> leftOut,
        Map<String, Map<String, Integer>> choices,
        Map<String, Boolean> assertions,
        List<String> undecided) {
    public static final RunCoverage EMPTY = new Coverage(new Pace()).ofRun();

    public record Totals(
            boolean embedded,
            int nodes,
            int clusters,
            int rounds,
            int decidedRounds,
            int leaderChanges,
            int missedFailovers,
            int missedPowerLosses,
            int earlyPowerLosses,
            long failoverMs) {}
}
