package runner;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import kit.Header;

/**
 * Predicts how many cores a case keeps busy. The present load cannot tell: many clusters idle through their first
 * election, and then spin. Guarded by its {@link Run}.
 */
final class CpuDemand {
    private static final double UNKNOWN_CORES = 1;

    private record Usage(long cpuMs, long durationMs) {
        Usage plus(Usage other) {
            return new Usage(cpuMs + other.cpuMs, durationMs + other.durationMs);
        }

        double cores() {
            return (double) cpuMs / Math.max(1, durationMs);
        }
    }

    private final PastRuns past;
    private final Map<String, Usage> bySystem = new HashMap<>();

    CpuDemand(PastRuns past) {
        this.past = past;
    }

    /** The cores that the case used in its last run, or else the average of its system's cases in this run. */
    double cores(Header header) {
        return past.cores(header.name())
                .or(() -> Optional.ofNullable(bySystem.get(header.system())).map(Usage::cores))
                .orElse(UNKNOWN_CORES);
    }

    void learnFrom(CaseOutcome outcome) {
        if (outcome.cpuMs() == 0) return;
        var usage = new Usage(outcome.cpuMs(), outcome.result().durationMs());
        outcome.file().header().ifPresent(header -> bySystem.merge(header.system(), usage, Usage::plus));
    }
}
