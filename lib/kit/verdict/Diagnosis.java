package kit.verdict;

import java.time.Duration;
import kit.FailureKind;
import kit.Pictured;
import org.hamcrest.Matcher;

/**
 * The classification of a failed check.
 *
 * @param unfinished whether work that later checks may rely on did not happen, such as a write
 * @param stalled whether the servers had CPU time or answered requests, and still missed a deadline
 */
public record Diagnosis(FailureKind kind, boolean unfinished, boolean stalled) {
    public static final Diagnosis STALLED = new Diagnosis(FailureKind.LIVENESS, true, true);
    public static final Diagnosis WRONG = new Diagnosis(FailureKind.SAFETY, false);
    static final Diagnosis SLOW = new Diagnosis(FailureKind.LIVENESS, false);
    public static final Diagnosis UNFINISHED = new Diagnosis(FailureKind.LIVENESS, true);
    private static final Diagnosis AFTER_TIMEOUT = new Diagnosis(FailureKind.AFTER_TIMEOUT, true);

    public Diagnosis(FailureKind kind, boolean unfinished) {
        this(kind, unfinished, false);
    }

    /** Classifies a mismatch. {@code afterUnfinished} says whether an earlier check left work unfinished. */
    public static Diagnosis of(
            String id, Object actual, Matcher<?> expected, FailedRequests requests, boolean afterUnfinished) {
        if (expected instanceof FailureKind.Declared declared)
            return declared.isStall() ? STALLED : new Diagnosis(declared.failureKind(), false);
        if (actual instanceof Pictured) return WRONG; // a checker's counterexample
        if (requests.produced(actual)) return UNFINISHED;
        if (actual instanceof Duration || TimingAdapter.isTimingId(id)) return SLOW;
        return undeclared(requests, afterUnfinished);
    }

    /** A wrong result of which only the circumstances are known. */
    static Diagnosis undeclared(FailedRequests requests, boolean afterUnfinished) {
        return afterUnfinished || requests.timedOut() ? AFTER_TIMEOUT : WRONG;
    }
}
