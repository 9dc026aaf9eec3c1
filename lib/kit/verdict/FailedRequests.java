package kit.verdict;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import kit.ClientThreads;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** The requests of a case that were not served. They tell a missing answer from a wrong one. */
public final class FailedRequests {
    private static final int MAX_ENTRIES = 1000;
    private static final int MAX_ERROR_CHARS = 200;
    /** Ports, ids and times differ between equal errors; a status of three digits is kept. */
    private static final Pattern VARIABLE = Pattern.compile("\\d+ ms|\\d{4,}|\\b\\d{1,2}\\b");

    private final Map<String, ErrorCount> errors = new HashMap<>();
    private Scope scope = new Scope();

    private record ErrorCount(String example, int count) {}

    /** The failed requests of one step or set-up, without those of background workloads. */
    public static final class Scope {
        private final Set<Object> results = new HashSet<>();
        private boolean timedOut;
    }

    /**
     * Records a request that was not served.
     *
     * @param error for the user; no verdict depends on it
     * @param results the values by which the case learns of the failure, such as the status 503
     */
    public synchronized void add(RequestOutcome outcome, String error, Object... results) {
        count(error);
        if (outcome == RequestOutcome.ANSWERED || ClientThreads.isWorkload()) return;
        scope.timedOut |= outcome == RequestOutcome.TIMED_OUT;
        if (scope.results.size() < MAX_ENTRIES) scope.results.addAll(List.of(results));
    }

    private void count(String error) {
        String example = StringUtils.abbreviate(Secrets.mask(error), MAX_ERROR_CHARS);
        String key = VARIABLE.matcher(example).replaceAll("");
        if (errors.size() >= MAX_ENTRIES && !errors.containsKey(key)) return;
        errors.merge(key, new ErrorCount(example, 1), (old, _) -> new ErrorCount(old.example, old.count + 1));
    }

    /** A clause to append to a message; empty if no request failed. */
    public synchronized String mostFrequentError() {
        return errors.values().stream()
                .max(Comparator.comparingInt(ErrorCount::count))
                .map(error -> "; most frequent error (" + error.count + " times): " + error.example)
                .orElse("");
    }

    /** Switches to another scope, and returns the previous one. */
    public synchronized Scope enter(Scope next) {
        Scope previous = scope;
        scope = next;
        return previous;
    }

    synchronized boolean timedOut() {
        return scope.timedOut;
    }

    /** Whether a checked value is the result of a failed request, or a collection that holds one. */
    synchronized boolean produced(Object value) {
        return switch (value) {
            case null -> false;
            case RequestOutcome.Source result -> result.requestOutcome() != RequestOutcome.ANSWERED;
            case Collection<?> values -> values.stream().anyMatch(this::produced);
            case Map<?, ?> map -> produced(map.values());
            default -> scope.results.contains(value) || TimingAdapter.isTimeoutValue(value);
        };
    }
}
