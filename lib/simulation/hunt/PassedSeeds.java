package simulation.hunt;

import hunt.finding.Rate;
import java.util.Optional;

/**
 * The meaning of a replay in which the steps of a saved run have passed under all seeds.
 *
 * @param isUsersNumber whether an option has set the number of seeds
 */
record PassedSeeds(int seeds, Rate rate, SavedResult saved, boolean isUsersNumber) {
    private static final double MAX_MISS_CHANCE = 0.05;

    enum SavedResult {
        NO_FAILURE,
        FAILED_WITH_SAME_INPUTS,
        FAILED_WITH_OTHER_INPUTS
    }

    /** The reason for which the replay is no PASS. */
    Optional<String> gap() {
        return switch (saved) {
            case NO_FAILURE -> Optional.empty();
            case FAILED_WITH_SAME_INPUTS ->
                Optional.of(count() + ", but no input has changed since the failure, so nothing is fixed");
            case FAILED_WITH_OTHER_INPUTS ->
                Optional.of(announcement() + ". Hunt again with this build, or give --runs to accept so many passes")
                        .filter(_ -> !isGone() && !isUsersNumber);
        };
    }

    private boolean isGone() {
        return rate.failures() > 0 && rate.missChance(seeds) <= MAX_MISS_CHANCE;
    }

    String announcement() {
        if (rate.attempts() == 0) return count() + "; the steps have no measured rate, so this does not prove a fix";
        if (!isGone()) return count() + "; this does not prove a fix, since the finding had " + rate;
        String confidence = Rate.confidence(rate.missChance(seeds));
        return count() + "; the finding is gone, with " + confidence + ", since it had " + rate;
    }

    private String count() {
        return seeds + " of " + seeds + " seeds passed";
    }
}
