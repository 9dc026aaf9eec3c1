package runner.bisect;

import com.google.common.math.IntMath;
import hunt.finding.Rate;
import hunt.finding.Recurrence;
import hunt.finding.Recurrence.Cost;
import java.io.PrintStream;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import kit.Inconclusive;
import kit.Skipped;
import kit.text.Secrets;

/** A binary search with a test that may miss. One failure proves a version bad, and only many passes make it good. */
final class Bisection {
    /** So that one replay stays within the time limit of its case. */
    private static final int MAX_BATCH = 10;

    private static final int MAX_BATCH_OF_SEEDS = 200;
    private static final int MAX_UNDECIDED = 2;

    private final Versions versions;
    private final Replayer replayer;
    private final PrintStream out;
    private final double riskPerVersion;
    private Rate rate;
    private double risk;

    @FunctionalInterface
    interface Replayer {
        /** Stops at the first failure. Throws {@link Skipped} if the version does not run, and {@link Inconclusive} for any other result. */
        Rate replay(Versions.Invocation invocation, int attempts);

        /** Whether an attempt is a seed of a simulated hunt. */
        default boolean simulates() {
            return false;
        }
    }

    Bisection(Versions versions, Replayer replayer, Rate rate, double allowedRisk, PrintStream out) {
        this.versions = versions;
        this.replayer = replayer;
        this.rate = rate;
        this.out = out;
        riskPerVersion = allowedRisk / (1 + IntMath.log2(versions.count(), RoundingMode.CEILING));
    }

    /** Returns whether it has named one version. */
    boolean run() {
        if (test(versions.newest()) != Versions.Mark.BAD) return giveUp("The newest version must show the finding.");
        Versions.Mark oldest = test(versions.oldest());
        if (oldest == Versions.Mark.SKIP) return giveUp("The oldest version must be testable.");
        if (oldest == Versions.Mark.BAD)
            return giveUp(
                    "The oldest version shows the finding, too. Go further back, and check that the driver names the"
                            + " server by a relative path.");
        for (Optional<String> next = versions.next(); next.isPresent(); next = versions.next())
            versions.mark(next.get(), test(next.get()));
        List<String> suspects = versions.suspects();
        out.println((suspects.size() == 1
                        ? "First bad version"
                        : "Some were skipped. The first bad version is one of these")
                + ", with " + Rate.confidence(risk) + ":");
        suspects.forEach(version -> out.println("  " + versions.describe(version)));
        return suspects.size() == 1;
    }

    private boolean giveUp(String reason) {
        out.println(reason);
        return false;
    }

    private Versions.Mark test(String version) {
        out.print(versions.describe(version) + ": ");
        out.flush();
        try {
            Recurrence recurrence = Recurrence.of(rate).aimingAt(riskPerVersion);
            Rate seen = attempt(versions.prepare(version), recurrence);
            Recurrence.Decision decision = recurrence.after(seen);
            return switch (decision.outcome()) {
                case RECURRED -> {
                    rate = rate.plus(seen.failures(), seen.attempts());
                    out.println("bad, at attempt " + seen.attempts());
                    yield Versions.Mark.BAD;
                }
                case GONE -> {
                    risk += rate.missChance(seen.attempts());
                    out.println("good, in " + seen.attempts() + " attempts");
                    yield Versions.Mark.GOOD;
                }
                case UNDECIDED -> throw new Inconclusive(decision.text());
            };
        } catch (Skipped | Inconclusive e) {
            out.println("skipped: " + Secrets.mask(e.getMessage()));
            return Versions.Mark.SKIP;
        }
    }

    private Rate attempt(Versions.Invocation invocation, Recurrence recurrence) {
        int wanted = recurrence.passesWanted(replayer.simulates() ? Cost.SIMULATED : Cost.IN_REAL_TIME);
        int maxBatch = replayer.simulates() ? MAX_BATCH_OF_SEEDS : MAX_BATCH;
        Rate seen = Rate.UNKNOWN;
        int undecided = 0;
        while (seen.failures() == 0 && seen.attempts() < wanted) {
            try {
                Rate batch = replayer.replay(invocation, Math.min(maxBatch, wanted - seen.attempts()));
                seen = seen.plus(batch.failures(), batch.attempts());
            } catch (Inconclusive e) {
                if (++undecided == MAX_UNDECIDED) throw e;
            }
        }
        return seen;
    }
}
