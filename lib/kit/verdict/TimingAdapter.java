package kit.verdict;

import java.util.Set;
import java.util.regex.Pattern;

/** Maps the conventions of released cases onto {@link FailureKind}. New checks use {@link FailureKind#liveness}. */
public final class TimingAdapter {
    private static final Pattern TIMING_ID = Pattern.compile("(.*[.-])?(ms|in-time|at-the-same-time|same-leader"
            + "|same-term|leader-stays|gets-an-answer|finds-a-rate|goals-are-kept|errors-are-few|nothing-failed)");
    /** Released methods return these constants when their time limit passes. */
    private static final Set<Object> TIMEOUT_VALUES = Set.of("runs on", "silence", "no answer");

    private TimingAdapter() {}

    public static boolean isTimingId(String checkId) {
        return TIMING_ID.matcher(checkId).matches();
    }

    static boolean isTimeoutValue(Object value) {
        return TIMEOUT_VALUES.contains(value);
    }
}
