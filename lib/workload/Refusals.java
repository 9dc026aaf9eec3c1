package workload;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the {@link Op#requiredFeatures features} that a server never serves, over all rounds of a hunt. Faults make any
 * operation fail, so a failure counts only between two consecutive writes that its node has acknowledged.
 */
public final class Refusals {
    /** Fewer may be conflicts, or a rare operation that met a fault each time. */
    private static final int CONCLUSIVE_FAILURES = 5;

    private final Set<String> served = new HashSet<>();
    private final Map<String, Integer> failures = new HashMap<>();
    /** The last error of each feature that was tried and never served. */
    private final Map<String, String> lastErrors = new TreeMap<>();

    private int minFailures = CONCLUSIVE_FAILURES;

    /** The content, for another JVM. */
    public record Counts(
            Set<String> served, Map<String, Integer> failures, Map<String, String> lastErrors, int minFailures) {}

    public synchronized Counts counts() {
        return new Counts(new TreeSet<>(served), new TreeMap<>(failures), new TreeMap<>(lastErrors), minFailures);
    }

    public synchronized void merge(Counts other) {
        served.addAll(other.served);
        other.failures.forEach((feature, count) -> failures.merge(feature, count, Integer::sum));
        lastErrors.putAll(other.lastErrors);
        lastErrors.keySet().removeAll(served);
        minFailures = Math.min(minFailures, other.minFailures);
    }

    /** Takes over the features that need no further proof. */
    public synchronized void addServedOf(Refusals earlier) {
        served.addAll(earlier.counts().served);
    }

    /** Requires a success for each feature that was tried, even only once. */
    public synchronized void tolerateNone() {
        minFailures = 0;
    }

    public synchronized void add(OpHistory history) {
        history.events().stream().filter(Event::ok).forEach(event -> served.addAll(servedBy(event)));
        lastErrors.keySet().removeAll(served);
        history.events().stream()
                .collect(Collectors.groupingBy(Event::node))
                .values()
                .forEach(this::countFailures);
    }

    /** Records a refusal that a workload has established on a healed cluster. A later success still clears it. */
    public synchronized void confirm(String feature, Event<?, ?> lastAttempt) {
        failures.put(feature, CONCLUSIVE_FAILURES);
        lastErrors.put(feature, errorOf(lastAttempt));
    }

    public synchronized boolean wasServed(String feature) {
        return served.contains(feature);
    }

    /** Whether the feature was neither served nor refused so far. */
    public synchronized boolean isUndecided(String feature) {
        return !served.contains(feature) && failures.getOrDefault(feature, 0) < CONCLUSIVE_FAILURES;
    }

    @SuppressWarnings("unchecked") // the type of an operation determines that of its result
    private static <R> List<String> servedBy(Event<? extends Op<?, ?>, R> event) {
        return ((Op<?, R>) event.op()).servedFeatures(event.result());
    }

    private void countFailures(List<? extends Event<? extends Op<?, ?>, ?>> ofNode) {
        Set<String> sinceLastWrite = new HashSet<>();
        boolean lastWriteOk = false;
        for (var event : ofNode) {
            List<String> unserved = event.op().requiredFeatures().stream()
                    .filter(feature -> !served.contains(feature))
                    .toList();
            sinceLastWrite.addAll(unserved);
            unserved.forEach(feature -> lastErrors.put(feature, errorOf(event)));
            if (!unserved.isEmpty() || !event.op().writes()) continue;
            if (lastWriteOk && event.ok()) sinceLastWrite.forEach(feature -> failures.merge(feature, 1, Integer::sum));
            sinceLastWrite.clear();
            lastWriteOk = event.ok();
        }
    }

    private static String errorOf(Event<?, ?> event) {
        if (!event.error().isEmpty()) return event.error();
        return event.result() == null ? "no answer" : "the answer was " + event.result();
    }

    /** Names each refused feature with its last error; empty if there is none. */
    public synchronized Optional<String> describe() {
        return lastErrors.entrySet().stream()
                .filter(it -> failures.getOrDefault(it.getKey(), 0) >= minFailures)
                .map(it -> it.getKey() + " never succeeded: " + it.getValue())
                .reduce((first, second) -> first + "; " + second);
    }
}
