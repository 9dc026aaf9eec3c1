package search;

import java.util.List;
import kit.Case;
import kit.FailureKind;
import kit.Result;
import kit.Verdict;
import org.apache.commons.lang3.StringUtils;
import org.hamcrest.CustomMatcher;
import org.hamcrest.Description;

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
        Result.Failure failure = worst(check);
        var mismatch = new CustomMatcher<String>(failure.expected()) {
            @Override
            public boolean matches(Object got) {
                return false;
            }

            @Override
            public void describeMismatch(Object got, Description text) {
                text.appendText(got.toString());
            }
        };
        c.trail().forget();
        c.check(
                StringUtils.substringAfter(check.id(), "/"),
                failure.got() + cause,
                failure.kind().of(mismatch));
    }
}
