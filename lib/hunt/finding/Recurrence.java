package hunt.finding;

import java.util.Optional;
import kit.Case;

/**
 * Decides whether a finding has recurred, is gone, or is undecided (docs/reference/findings.md#is-it-fixed). Replays,
 * saved cases, the corpus and bisection all ask this class, and only make the attempts themselves.
 *
 * @param rate how often the finding's steps failed while the bug was there
 * @param acceptedPasses the passes that the user accepts in place of a confidence
 * @param hasSameInputs whether it is known that no input has changed since the failure
 * @param aimedRisk the chance of a miss that {@link #passesWanted} aims at
 */
public record Recurrence(Rate rate, Optional<Integer> acceptedPasses, boolean hasSameInputs, double aimedRisk) {
    private static final double USUAL_AIM = 0.01;
    /** Attempts may end before they reach their aim, but a finding is not gone with a greater chance of a miss. */
    private static final double MAX_RISK = 0.05;

    /** The cost of an attempt limits their number. */
    public enum Cost {
        IN_REAL_TIME(10, 100),
        SIMULATED(30, 1000);

        private final int withoutRate;
        private final int most;

        Cost(int withoutRate, int most) {
            this.withoutRate = withoutRate;
            this.most = most;
        }
    }

    public enum Outcome {
        RECURRED,
        GONE,
        UNDECIDED
    }

    /** An outcome with its reason, for the user. */
    public record Decision(Outcome outcome, String text) {
        /** Makes the replay INCONCLUSIVE if the finding is undecided. */
        public void reportTo(Case c) {
            if (outcome == Outcome.UNDECIDED) c.untested(text);
            else c.announce(text);
        }
    }

    public static Recurrence of(Rate rate) {
        return new Recurrence(rate, Optional.empty(), false, USUAL_AIM);
    }

    public Recurrence accepting(Optional<Integer> passes) {
        return new Recurrence(rate, passes, hasSameInputs, aimedRisk);
    }

    public Recurrence withSameInputs(boolean areSame) {
        return new Recurrence(rate, acceptedPasses, areSame, aimedRisk);
    }

    public Recurrence aimingAt(double risk) {
        return new Recurrence(rate, acceptedPasses, hasSameInputs, risk);
    }

    /** The attempts to make, unless one fails. Without a rate, they can only show that the finding recurs. */
    public int passesWanted(Cost kind) {
        if (acceptedPasses.isPresent()) return acceptedPasses.get();
        if (rate.failures() == 0) return Math.clamp(rate.attempts(), kind.withoutRate, kind.most);
        int passes = 1;
        while (passes < kind.most && rate.missChance(passes) > aimedRisk) passes++;
        return passes;
    }

    /** Takes the attempts that had evidence, with those that showed the finding as failures. */
    public Decision after(Rate seen) {
        if (seen.failures() > 0) return new Decision(Outcome.RECURRED, "it recurred at attempt " + seen.attempts());
        int passes = seen.attempts();
        String count = "0 of " + passes + " attempts failed";
        if (hasSameInputs)
            return new Decision(Outcome.UNDECIDED, count + ", but no input has changed, so nothing is fixed");
        double risk = rate.missChance(passes);
        if (rate.failures() > 0 && risk <= Math.max(MAX_RISK, aimedRisk))
            return new Decision(
                    Outcome.GONE,
                    "the finding is gone, with " + Rate.confidence(risk) + ": " + count + ", and it had " + rate);
        String doubt = count + ", which does not prove a fix, since the finding "
                + (rate.attempts() == 0 ? "has no measured rate" : "had " + rate);
        boolean isAccepted = acceptedPasses.filter(it -> passes >= it).isPresent();
        return new Decision(isAccepted ? Outcome.GONE : Outcome.UNDECIDED, doubt);
    }

    /** The same for attempts that have all passed. The option is the one that sets the accepted passes. */
    public Decision afterPasses(int passes, String option) {
        Decision decision = after(new Rate(0, passes));
        if (decision.outcome == Outcome.GONE || hasSameInputs) return decision;
        return new Decision(decision.outcome, decision.text + ". Give " + option + " N to accept N passes");
    }
}
