package hunt.lifecycle;

import hunt.clusters.ReplayedFaults;
import hunt.corpus.KeptFinding;
import hunt.coverage.Coverage;
import hunt.finding.Signature;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import kit.Finding;

/** Counts the runs of one script on any back end, and decides whether another one is needed. */
public final class Attempts {
    /** For runs that lack evidence. Where more passes are wanted, as many extra runs are allowed. */
    private static final int EXTRA_RUNS = 5;

    /** The runs add their evidence to it. */
    public final Coverage coverage;

    /** Present if the corpus asks. The back end then throws {@link Skipped} if this hunt would not try these steps. */
    public final Optional<KeptFinding> kept;

    private final GivenSteps steps;
    private final int runsPerAttempt;
    private final int runsWanted;
    private final BooleanSupplier isOver;
    private final List<Finding> findings = new ArrayList<>();
    private Optional<ReplayedFaults> faults = Optional.empty();
    private Optional<String> refusal = Optional.empty();
    private Optional<String> lastGap = Optional.empty();
    private int begun;
    private int ended;
    private int passed;
    private boolean ranOutOfTime;
    private boolean passedWithKnownFinding;

    /** The first run takes place even if the time is over. */
    Attempts(GivenSteps steps, Optional<KeptFinding> kept, Coverage coverage, BooleanSupplier isOver) {
        this.steps = steps;
        this.kept = kept;
        this.coverage = coverage;
        this.isOver = isOver;
        runsPerAttempt = steps.script().repetition().clusters();
        runsWanted = runsPerAttempt * steps.attempts();
    }

    /** Counts a further run, if one is needed. Several may be under way. */
    public boolean begin() {
        if (isDecided() || (begun >= runsWanted && !needsExtraRun())) return false;
        ranOutOfTime = begun > 0 && isOver.getAsBoolean();
        if (ranOutOfTime) return false;
        coverage.attemptsBegun.set(Math.ceilDiv(++begun, runsPerAttempt));
        return true;
    }

    private boolean needsExtraRun() {
        if (begun >= runsWanted + Math.max(EXTRA_RUNS, runsWanted) || coverage.hasUndecidedRound()) return false;
        return (steps.needsPasses() && passed + begun - ended < runsWanted)
                || (begun == ended && missedFault().isPresent());
    }

    /** Whether further runs would change nothing. */
    public boolean isDecided() {
        return hasFailed() || refusal.isPresent() || !sightings().isEmpty();
    }

    /** Whether a run of the corpus should stop repeating its round. */
    public boolean mustHurry() {
        return kept.isPresent() && isOver.getAsBoolean();
    }

    /** The title of the latest run. The runs of one attempt share it. */
    public String title() {
        return "attempt " + Math.ceilDiv(begun, runsPerAttempt)
                + (begun <= runsWanted ? " of " + steps.attempts() : ", for lack of evidence");
    }

    /** Takes a run that has ended, with all its findings. Those of a ledger need not keep it from passing. */
    public void add(List<Finding> found, boolean hasPassed) {
        ended++;
        findings.addAll(found);
        passedWithKnownFinding |= hasPassed && !found.isEmpty();
        if (hasPassed && !isDecided()) coverage.attemptsPassed.set(++passed / runsPerAttempt);
    }

    /** The back ends that inject faults tell it which of them have hit. */
    public ReplayedFaults faults() {
        if (faults.isEmpty()) faults = Optional.of(new ReplayedFaults(steps.script()));
        return faults.get();
    }

    /** The latest run proves nothing, but another one may. */
    public void lacksEvidence(String reason) {
        lastGap = Optional.of(reason);
    }

    /** No further run could prove anything. */
    public void refuse(String reason) {
        refusal = Optional.of(reason);
    }

    int passes() {
        return passed / runsPerAttempt;
    }

    boolean passedWithKnownFinding() {
        return passedWithKnownFinding;
    }

    boolean ranOutOfTime() {
        return ranOutOfTime;
    }

    boolean hasFailed() {
        return !findings.stream().allMatch(Finding::known);
    }

    /** The findings that are the one of the corpus. */
    List<Finding> sightings() {
        return findings.stream()
                .filter(it -> kept.filter(old -> old.signature().recursInAnyBuildAs(Signature.of(it), it.known()))
                        .isPresent())
                .toList();
    }

    /** The reason for which the passes do not count. */
    Optional<String> gap() {
        if (refusal.isPresent()) return refusal;
        // a finding's rate decides whether fewer passes are enough
        int leastPasses = steps.recurrence().isPresent() ? 1 : steps.attempts();
        if (passes() >= leastPasses || !steps.needsPasses()) return missedFault();
        if (!findings.isEmpty())
            return Optional.of(
                    kept.isPresent() ? "another finding came first" : "a bug of the ledger ended each attempt early");
        return lastGap.or(this::missedFault).or(() -> Optional.of("its repetitions were cut short; raise --minutes"));
    }

    private Optional<String> missedFault() {
        return faults.flatMap(it -> it.gap(coverage));
    }
}
