package simulation.hunt;

import hunt.finding.Rate;
import java.util.Optional;

/** The meaning of a replay in which the steps of a finding have passed under all seeds. */
record PassedSeeds(int seeds, Rate rate, boolean hasFailedWithSameInputs) {
    private static final double MAX_MISS_CHANCE = 0.05;

    /** The reason for which the replay is no PASS. */
    Optional<String> gap() {
        return Optional.of(count() + ", but no input has changed since the failure, so nothing is fixed")
                .filter(_ -> hasFailedWithSameInputs);
    }

    String announcement() {
        if (rate.attempts() == 0) return count() + "; the steps have no measured rate, so this does not prove a fix";
        double missChance = rate.missChance(seeds);
        if (rate.failures() == 0 || missChance > MAX_MISS_CHANCE)
            return count() + "; this does not prove a fix, since the finding had " + rate;
        return count() + "; the finding is gone, with " + Rate.confidence(missChance) + ", since it had " + rate;
    }

    private String count() {
        return seeds + " of " + seeds + " seeds passed";
    }
}
