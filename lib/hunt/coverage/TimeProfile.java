package hunt.coverage;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import search.Choices;

/** Divides the wall time of a hunt among its phases. */
public final class TimeProfile {
    public enum Phase {
        CLUSTER_STARTS,
        WARM_UP,
        FAULTS,
        HEALS,
        FINAL_READS,
        CHECKS
    }

    private final LongSupplier clockMs;
    private final Map<Phase, Long> spentMs = new EnumMap<>(Phase.class);
    private Phase current = Phase.CLUSTER_STARTS;
    private long sinceMs;

    TimeProfile(LongSupplier clockMs) {
        this.clockMs = clockMs;
    }

    public synchronized void enter(Phase next) {
        long now = clockMs.getAsLong();
        spentMs.merge(current, now - sinceMs, Long::sum);
        current = next;
        sinceMs = now;
    }

    /** The time that rounds have spent before and after their steps. */
    public synchronized long overheadMs() {
        return Stream.of(Phase.WARM_UP, Phase.HEALS, Phase.FINAL_READS, Phase.CHECKS)
                .mapToLong(phase -> spentMs.getOrDefault(phase, 0L))
                .sum();
    }

    public synchronized long finalReadsMs() {
        return spentMs.getOrDefault(Phase.FINAL_READS, 0L);
    }

    synchronized Map<Phase, Long> spentMs() {
        return new TreeMap<>(spentMs);
    }

    synchronized void merge(Map<Phase, Long> otherMs) {
        otherMs.forEach((phase, millis) -> spentMs.merge(phase, millis, Long::sum));
    }

    synchronized String summary() {
        long totalMs = spentMs.values().stream().mapToLong(Long::longValue).sum();
        return spentMs.entrySet().stream()
                .map(it -> Choices.word(it.getKey()).replace('-', ' ') + " "
                        + 100 * it.getValue() / Math.max(1, totalMs) + "%")
                .collect(Collectors.joining(", "));
    }
}
