package hunt.finding;

import java.util.Locale;
import kit.UsageError;

/** How often a replay has shown a finding. */
public record Rate(int failures, int attempts) {
    public static final Rate UNKNOWN = new Rate(0, 0);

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

    /** The complement of a risk, rounded down. */
    public static String confidence(double risk) {
        return String.format(Locale.ROOT, "%.1f%% confidence", Math.clamp(Math.floor(1000 * (1 - risk)), 0, 999) / 10);
    }

    @Override
    public String toString() {
        return attempts == 0 ? "rate not measured" : "reproduced " + failures + " of " + attempts + " times";
    }
}
