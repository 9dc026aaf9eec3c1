package search;

import java.util.List;
import kit.Case;
import kit.FailureKind;
import kit.Result;
import kit.Verdict;

/** Makes the failed checks of a {@link Case#rehearse rehearsal} count for the case. */
public final class RehearsedFailures {
    private RehearsedFailures() {}

    /** The checks of the last rehearsal with this verdict. */
    public static List<Result.CheckResult> of(Case c, Verdict verdict) {
        return c.rehearsedChecks().stream()
                .filter(check -> check.verdict() == verdict)
                .toList();
    }

    /** The first failure of safety, or else the first one. */
    public static Result.Failure worst(Result.CheckResult check) {
        return check.failures().stream()
                .filter(failure -> failure.kind() == FailureKind.SAFETY)
                .findFirst()
                .orElse(check.failures().getFirst());
    }

    /** Fails the same check in the case, with the cause appended to what it got. */
    public static void report(Case c, Result.CheckResult check, String cause) {
        c.adopt(check.id(), worst(check).withCause(cause));
    }
}
