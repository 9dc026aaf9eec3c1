package hunt.shrinking;

import hunt.clusters.Findings;
import hunt.finding.Signature;
import hunt.steps.Script;
import java.util.Set;
import kit.Finding;
import kit.Symptom;

/** Decides whether a finding is only a further symptom of one that was shrunk before it. */
public record SameCause(Subject earlier, Subject later, Trials.Limit limit) {
    /** A finding with its best steps. */
    public record Subject(Findings.Group group, Script script, Trials trials) {
        private Finding finding() {
            return group.first();
        }

        private boolean isShrunk() {
            return Excerpts.faultsOf(script) <= ExactShrinking.FEW_FAULTS;
        }

        private boolean comesWith(Script steps, Trials.Limit limit) {
            return trials.control(steps, limit) == Trials.Answer.FAILED;
        }
    }

    public boolean holds() {
        Need need = Need.mainOf(earlier.script).orElse(null);
        if (need == null || !earlier.isShrunk() || !Need.of(later.script).contains(need) || areToldApart())
            return false;
        if (!haveRelatedSymptoms()) return later.comesWith(earlier.script, limit);
        // the steps need not pass without that class, since their other faults may show another bug
        if (!later.isShrunk())
            return !later.comesWith(Simplification.without(need, later.script), limit)
                    && earlier.comesWith(laterStepsWithEarlierNeeds(), limit);
        return Need.mainOf(later.script).orElseThrow().equals(need)
                || earlier.comesWith(laterStepsWithEarlierNeeds(), limit);
    }

    /** Whether the later finding shows that some class of the earlier one's faults is not needed. */
    public boolean isLaterSimpler() {
        Set<Need> ofEarlier = Need.of(earlier.script);
        Set<Need> ofLater = Need.of(later.script);
        return later.isShrunk() && ofEarlier.containsAll(ofLater) && !ofLater.containsAll(ofEarlier);
    }

    /** An experiment has named the cause of either, or the server has given two different errors. */
    private boolean areToldApart() {
        Symptom one = earlier.finding().symptom();
        Symptom other = later.finding().symptom();
        return !one.calls().isEmpty()
                || !other.calls().isEmpty()
                || (!one.cause().isEmpty() && !other.cause().isEmpty());
    }

    private boolean haveRelatedSymptoms() {
        return later.finding().check().equals(earlier.finding().check())
                || Signature.of(later.finding()).recursAs(Signature.of(earlier.finding()));
    }

    private Script laterStepsWithEarlierNeeds() {
        Script steps = later.script;
        for (Need need : Need.of(later.script))
            if (!Need.of(earlier.script).contains(need)) steps = Simplification.without(need, steps);
        return steps;
    }
}
