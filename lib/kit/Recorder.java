package kit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.simulated.Simulator;
import kit.verdict.Ending;

/** Gathers the evaluations of a case's checks by id, and its faults, from any thread. */
final class Recorder {
    private static final Pattern ID = Pattern.compile("[a-z0-9]+(-[a-z0-9]+)*(\\.[a-z0-9]+(-[a-z0-9]+)*)+");
    private static final int FAILURES_KEPT = 5;

    private static final class Entry {
        final long atMs;
        final boolean recommended;
        int evaluations;
        int failed;
        int undecided;
        int passesTaken;
        boolean stretched;
        boolean hasKnownFailure;
        final List<Failure> failures = new ArrayList<>();
        /** The first of each answer that the ledger does not excuse. */
        final Map<String, Failure> unexcused = new LinkedHashMap<>();

        Entry(long atMs, boolean recommended) {
            this.atMs = atMs;
            this.recommended = recommended;
        }

        boolean isUndecided() { return failed > 0 && undecided == failed; }
    }

    private final String caseNumber;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final List<FaultBand> faults = new ArrayList<>();
    private final List<CaseTally.Failed> failuresToTake = new ArrayList<>();
    private int evaluationsAtFirstFault;
    private final Set<String> gaps = new LinkedHashSet<>();
    /** Whether a failed check has left work {@link Diagnosis#unfinished unfinished}. */
    volatile boolean unfinished;
    /** Whether that happened on a starved machine. */
    volatile boolean offCourse;
    /** The reason for which a missed deadline proves nothing; null if there is none. */
    volatile String doubt;
    /** The reason of {@link #leaveUndecided}; null if it was not called. */
    volatile String unconfirmed;
    /** Whether a safety check failed that the ledger does not excuse. */
    final AtomicBoolean violated = new AtomicBoolean();
    /** The first error of a client thread that is no failed check. */
    final AtomicReference<Ending> clientError = new AtomicReference<>();

    /** Null, or what also gets each evaluation, and gets the gaps in place of the case. */
    volatile Observation observation;
    /** Whether the checks are those of a random search, which need not meet every row of the ledger. */
    volatile boolean sampled;
    /** Set during {@link Case#recordingOnlyFailures}. */
    volatile boolean dropsPasses;

    Recorder(String caseNumber) { this.caseNumber = caseNumber; }

    /** Notes one evaluation; {@code finding} is null when it held, the claim says how much it weighs. Returns the full id. */
    synchronized String record(String shortId, Finding finding, long atMs, Claim claim) {
        if (!ID.matcher(shortId).matches()) throw new IllegalArgumentException("'" + shortId + "' is not a check id such as get.whole-object-is-200");
        String id = caseNumber + "/" + shortId;
        if (observation != null) observation.add(finding, claim);
        if (finding == null && dropsPasses) return id;
        Entry entry = entries.computeIfAbsent(id, k -> new Entry(atMs, claim == Claim.SHOULD));
        entry.evaluations++;
        if (finding != null) {
            Failure failure = finding.failure().showing(finding.symptom());
            entry.failed++;
            entry.hasKnownFailure |= finding.known();
            if (Simulator.isInside()) failuresToTake.add(new CaseTally.Failed(finding, claim));
            if (claim == Claim.UNDECIDED) entry.undecided++;
            boolean newKind = entry.failures.stream().noneMatch(kept -> kept.kind() == failure.kind());
            if (entry.failures.size() < FAILURES_KEPT || newKind) entry.failures.add(failure);
            if (!finding.known() && entry.unexcused.size() < FAILURES_KEPT)
                entry.unexcused.putIfAbsent(failure.counterexample(), failure);
        }
        return id;
    }

    /** The passed evaluations since the last call. */
    synchronized List<CaseTally.Passed> takePasses() {
        List<CaseTally.Passed> passes = new ArrayList<>();
        entries.forEach((id, e) -> {
            int count = e.evaluations - e.failed - e.passesTaken;
            e.passesTaken += count;
            if (count > 0) passes.add(new CaseTally.Passed(id, count, e.recommended));
        });
        return passes;
    }

    /** The failed evaluations of a simulated case since the last call. */
    synchronized List<CaseTally.Failed> takeFailures() {
        List<CaseTally.Failed> failures = List.copyOf(failuresToTake);
        failuresToTake.clear();
        return failures;
    }

    synchronized void addPasses(CaseTally.Passed passed, long atMs) {
        Entry entry = entries.computeIfAbsent(passed.check(), _ -> new Entry(atMs, passed.recommended()));
        entry.evaluations += passed.count();
    }

    synchronized void leaveUndecided(String id, String reason) {
        if (!entries.containsKey(id)) return;
        entries.get(id).undecided = entries.get(id).failed;
        unconfirmed = reason;
    }

    /** A busy machine widens time bounds, so this check's pass does not show that a known delay is gone. */
    synchronized void boundWasStretched(String id) { if (entries.containsKey(id)) entries.get(id).stretched = true; }

    synchronized FaultBand add(FaultBand fault) {
        if (faults.isEmpty()) evaluationsAtFirstFault = evaluations();
        faults.add(fault);
        return fault;
    }

    synchronized boolean checkedSinceFirstFault() { return evaluations() > evaluationsAtFirstFault; }

    synchronized List<Result.FaultResult> faults() { return faults.stream().map(FaultBand::result).toList(); }

    synchronized OptionalLong lastFaultNanos() { return faults.stream().mapToLong(FaultBand::changedNanos).max(); }

    synchronized List<String> appliedFaults() {
        return faults().stream().filter(fault -> fault.witness() != null).map(Result.FaultResult::name).toList();
    }

    /** Records a reason for which the case cannot pass, although no check failed. */
    synchronized void addGap(String reason) {
        if (observation == null) gaps.add(reason);
        else observation.addGap(reason);
    }

    /** Sets the observation, and returns the previous one. */
    synchronized Observation observeBy(Observation next) {
        Observation previous = observation;
        observation = next;
        sampled = true;
        unfinished = false;
        offCourse = false;
        return previous;
    }

    synchronized List<String> gaps() { return List.copyOf(gaps); }

    synchronized int evaluations() { return entries.values().stream().mapToInt(e -> e.evaluations).sum(); }

    synchronized int failed() { return entries.values().stream().filter(e -> !e.recommended).mapToInt(e -> e.failed).sum(); }

    /** Failures that the ledger does not excuse. */
    private static List<Failure> news(String id, Entry e, Ledger ledger) {
        return List.copyOf(rowOf(id, e, ledger).isEmpty() ? e.failures : e.unexcused.values());
    }

    /** A row that names a cause concerns a check only once that has failed by it. */
    private static Optional<Ledger.Row> rowOf(String id, Entry e, Ledger ledger) {
        return ledger.find(id).or(() -> ledger.rowsExcusing(id).stream().filter(_ -> e.hasKnownFailure).findFirst());
    }

    /** Checks that failed in a way that the ledger does not list; recommended ones are none of them. */
    synchronized List<String> unexpected(Ledger ledger) {
        return entries.entrySet().stream().filter(e -> !e.getValue().recommended && !e.getValue().isUndecided() && !news(e.getKey(), e.getValue(), ledger).isEmpty()).map(Map.Entry::getKey).toList();
    }

    /** The checks so far, judged against the ledger: a listed failure is XFAIL; a listed pass is a FAIL, and so is a failure that got something else than its row knows. */
    synchronized List<CheckResult> judged(Ledger ledger, boolean ranItsCourse) {
        boolean whole = ranItsCourse && !offCourse && !sampled; // else the evaluation that a row is about may never have come
        return entries.entrySet().stream().map(e -> judge(e.getKey(), e.getValue(), ledger, whole)).toList();
    }

    private static CheckResult judge(String id, Entry e, Ledger ledger, boolean whole) {
        var row = rowOf(id, e, ledger);
        if (whole && row.isPresent() && e.failed == 0 && !e.stretched && !row.get().sometimes()) {
            var stale = new Failure("", List.of(), "to fail as the ledger " + ledger.target() + ".yaml says: " + row.get().seen(), "it passed: the row is out of date");
            return new CheckResult(id, Verdict.FAIL, e.evaluations, 0, e.atMs, List.of(stale));
        }
        List<Failure> news = row.isEmpty() ? List.of() : news(id, e, ledger);
        if (!news.isEmpty()) return new CheckResult(id, e.isUndecided() ? Verdict.INCONCLUSIVE : Verdict.FAIL,
            e.evaluations, e.failed, e.atMs, news);
        if (whole && row.isPresent() && !row.get().allows(e.evaluations, e.failed)) {
            String share = "to fail in about " + row.get().about() + " of its evaluations, as the ledger " + ledger.target() + ".yaml says";
            var often = new Failure("", List.of(), share, "it failed in " + e.failed + " of " + e.evaluations);
            return new CheckResult(id, Verdict.FAIL, e.evaluations, e.failed, e.atMs, List.of(often));
        }
        Verdict verdict = e.failed == 0 ? Verdict.PASS : row.isPresent() ? Verdict.XFAIL : e.recommended ? Verdict.WARN
            : e.isUndecided() ? Verdict.INCONCLUSIVE : Verdict.FAIL;
        return new CheckResult(id, verdict, e.evaluations, e.failed, e.atMs, List.copyOf(e.failures));
    }
}
