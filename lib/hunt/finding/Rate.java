package hunt.finding;

import java.util.Locale;
import kit.UsageError;

/** How often a replay has shown a finding. */
public record Rate(int failures, int attempts) {
    public static final Rate UNKNOWN = new Rate(0, 0);
    private static final int MAX_ATTEMPTS = 100;
    private static final int MAX_REPLAY_ATTEMPTS = 30;
    private static final int MAX_SEEDS = 1000;
    private static final double REPLAY_RISK = 0.01;

    public Rate {
        if (failures < 0 || failures > attempts)
            throw new UsageError("a finding cannot come " + failures + " of " + attempts + " times");
    }

    public Rate plus(int moreFailures, int moreAttempts) {
        return new Rate(failures + moreFailures, attempts + moreAttempts);
    }

    /** The chance that a server with the bug passes so many attempts, by Laplace's rule of succession. */
    public double missChance(int passes) {
        double chance = 1;
        for (int i = 0; i < passes; i++) chance *= (attempts - failures + 1.0 + i) / (attempts + 2 + i);
        return chance;
    }

    /** The attempts after which {@link #missChance} is at most this risk, or else 100. */
    public int attemptsFor(double risk) {
        return Math.min(MAX_ATTEMPTS, seedsFor(risk));
    }

    /** The same for simulated runs, which are cheaper, and may show rarer bugs. */
    public int seedsFor(double risk) {
        int passes = 1;
        while (passes < MAX_SEEDS && missChance(passes) > risk) passes++;
        return passes;
    }

    /** The attempts that a replay must pass to show that the finding is gone. */
    public int replayAttempts() {
        return Math.min(MAX_REPLAY_ATTEMPTS, attemptsFor(REPLAY_RISK));
    }

    /** The seeds that a simulated replay must pass to show that the finding is gone. */
    public int replaySeeds() {
        return attempts == 0 ? MAX_REPLAY_ATTEMPTS : seedsFor(REPLAY_RISK);
    }

    /** The complement of a risk, rounded down. */
    public static String confidence(double risk) {
        return String.format(Locale.ROOT, "%.1f%% confidence", Math.clamp(Math.floor(1000 * (1 - risk)), 0, 999) / 10);
    }

    @Override
    public String toString() {
        return attempts == 0 ? "rate not measured" : "reproduced " + failures + " of " + attempts + " times";
    }
}
