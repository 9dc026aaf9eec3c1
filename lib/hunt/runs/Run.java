package hunt.runs;

import hunt.clusters.Occurrence;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import kit.Finding;
import kit.Verdict;

/**
 * A run that has ended. Its times are virtual.
 *
 * @param name begins the names of its files, and is the cluster of its occurrences
 * @param absentFeatures the calls and options of its nodes that the simulator lacks
 */
public record Run(
        String name,
        Order order,
        String trace,
        long beganNanos,
        long endedNanos,
        RunReport report,
        RunLog log,
        List<String> absentFeatures) {
    /** Includes those that the ledger excuses. */
    public List<Finding> findings() {
        return report.tally().findings();
    }

    /** One for each unknown finding in a round. */
    public List<Occurrence> occurrences() {
        return report.occurrences();
    }

    /** The same run, after experiments have told more about its findings. */
    public Run withFindings(UnaryOperator<Finding> change) {
        return with(report.withFindings(change));
    }

    /** For the end of the case, which repeats the failures of the warm-up without their causes. */
    public Run withoutFailuresOf(Run warmUp) {
        return with(report.with(report.tally().without(warmUp.report.tally()), occurrences()));
    }

    private Run with(RunReport other) {
        return new Run(name, order, trace, beganNanos, endedNanos, other, log, absentFeatures);
    }

    public boolean hasFailed() {
        return findings().stream().anyMatch(finding -> !finding.known());
    }

    /** The reason for which it proves nothing, if it is unfinished or undecided. */
    public Optional<String> gap() {
        return report.problem()
                .map(RunReport.Problem::reason)
                .or(() -> report.coverage().undecided().stream().findFirst());
    }

    /** Whether it was broken off, other than by a script that the cluster cannot have. */
    public boolean isUnfinished() {
        return report.problem().filter(it -> it.verdict() != Verdict.SKIP).isPresent();
    }

    public boolean hasPassed() {
        return findings().isEmpty() && gap().isEmpty();
    }
}
