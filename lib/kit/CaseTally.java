package kit;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kit.verdict.Ending;

/**
 * The checks of a part of a simulated case, on their way to the outer case that gives the verdict.
 *
 * @param clientErrors holds the first error of a client thread, if there was one
 */
public record CaseTally(
        List<Passed> passes,
        List<Failed> failures,
        List<String> gaps,
        List<Ending> clientErrors,
        Result.Conditions conditions,
        String release) {
    public static final CaseTally EMPTY =
            new CaseTally(List.of(), List.of(), List.of(), List.of(), Result.Conditions.NONE, "");

    record Passed(String check, int count, boolean recommended) {}

    record Failed(Finding finding, Claim claim) {
        boolean isSameAs(Failed other) {
            return finding.check().equals(other.finding.check())
                    && Objects.equals(
                            finding.failure().atMs(), other.finding.failure().atMs());
        }

        /** All runs have the same virtual times, which are not those of the outer case. */
        Finding at(long atMs) {
            Result.Failure it = finding.failure();
            var moved = new Result.Failure(
                    it.step(), it.asked(), it.expected(), it.got(), it.picture(), atMs, it.log(), it.kind());
            return new Finding(finding.check(), finding.symptom(), moved, finding.known());
        }
    }

    /** Has the evaluations since the last call. */
    public static CaseTally take(Case c) {
        Recorder recorder = c.run.recorder;
        return new CaseTally(
                recorder.takePasses(),
                recorder.takeFailures(),
                recorder.gaps(),
                Stream.ofNullable(recorder.clientError.get()).toList(),
                new Result.Conditions(false, c.options().usedFlags(), new TreeSet<>(recorder.appliedFaults()), false),
                c.release());
    }

    /** Has the checks of an ended case that have failed it, or were first made after the given time. */
    public static CaseTally of(Result result, long sinceMs) {
        List<Passed> passes = new ArrayList<>();
        List<Failed> failures = new ArrayList<>();
        for (Result.CheckResult check : result.checks()) {
            if (check.atMs() < sinceMs && check.verdict() != Verdict.FAIL) continue;
            Claim claim = switch (check.verdict()) {
                case WARN -> Claim.SHOULD;
                case INCONCLUSIVE -> Claim.UNDECIDED;
                default -> Claim.MUST;
            };
            boolean known = check.verdict() == Verdict.XFAIL;
            passes.add(new Passed(check.id(), check.evaluations() - check.failed(), claim == Claim.SHOULD));
            for (Result.Failure failure : check.failures())
                failures.add(new Failed(new Finding(check.id(), Symptom.NONE, failure, known), claim));
        }
        return new CaseTally(passes, failures, List.of(), List.of(), result.conditions(), "");
    }

    /** The failures, without warnings and undecided checks. */
    public List<Finding> findings() {
        return failures.stream()
                .filter(it -> it.claim != Claim.SHOULD && it.claim != Claim.UNDECIDED)
                .map(Failed::finding)
                .toList();
    }

    /** The result of an ended case repeats the failures that an earlier part of it has reported. */
    public CaseTally without(CaseTally earlier) {
        List<Failed> fresh = failures.stream()
                .filter(it -> earlier.failures.stream().noneMatch(it::isSameAs))
                .toList();
        return new CaseTally(passes, fresh, gaps, clientErrors, conditions, release);
    }

    public CaseTally withFindings(UnaryOperator<Finding> change) {
        List<Failed> changed = failures.stream()
                .map(it -> new Failed(change.apply(it.finding), it.claim))
                .toList();
        return new CaseTally(passes, changed, gaps, clientErrors, conditions, release);
    }

    public void addTo(Case c) {
        Recorder recorder = c.run.recorder;
        recorder.sampled = true;
        if (c.release().isEmpty() && !release.isEmpty()) c.runsRelease(release);
        passes.forEach(passed -> recorder.addPasses(passed, c.elapsedMs()));
        failures.forEach(failed -> c.run.recordFailure(failed.at(c.elapsedMs()), failed.claim));
        gaps.forEach(recorder::addGap);
        clientErrors.forEach(error -> recorder.clientError.compareAndSet(null, error));
        conditions.usedOptions().forEach(c.options()::markUsed);
        c.run.rehearsedFaults.addAll(conditions.appliedFaults());
    }
}
