package hunt.runs;

import hunt.clusters.Occurrence;
import hunt.clusters.ReplayedFaults;
import hunt.corpus.Explored;
import hunt.coverage.RunCoverage;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import kit.CaseTally;
import kit.Finding;
import kit.Inconclusive;
import kit.SetupError;
import kit.Skipped;
import kit.Verdict;
import probe.FunctionCoverage;

/**
 * The result of a run, as the simulated JVM gives it.
 *
 * @param learnt only the additions of this run
 * @param functions all of the server's for the warm-up, and else none
 * @param steps the script that ran on the last cluster; none after a pass
 * @param hits of a given script
 * @param probed whether the nodes of a run with a finding had probes
 * @param problems holds the cause if the run did not finish
 */
public record RunReport(
        CaseTally tally,
        RunCoverage coverage,
        Explored learnt,
        FunctionCoverage functions,
        List<Occurrence> occurrences,
        List<String> steps,
        ReplayedFaults.Hits hits,
        boolean probed,
        List<Problem> problems) {
    public static final FunctionCoverage NO_FUNCTIONS = new FunctionCoverage(List.of());

    /** The verdict is SKIP for a script that the cluster cannot have. */
    public record Problem(Verdict verdict, String reason) {
        /** Ends a case with this verdict. Its failed checks take precedence. */
        public RuntimeException asException() {
            return switch (verdict) {
                case SKIP -> new Skipped(reason);
                case ERROR -> new SetupError(reason);
                default -> new Inconclusive(reason);
            };
        }
    }

    /** For a run that has given no report itself. */
    public static RunReport of(CaseTally tally, Optional<Problem> problem) {
        return new RunReport(
                tally,
                RunCoverage.EMPTY,
                Explored.NOTHING,
                NO_FUNCTIONS,
                List.of(),
                List.of(),
                ReplayedFaults.Hits.NONE,
                false,
                problem.stream().toList());
    }

    RunReport withFindings(UnaryOperator<Finding> change) {
        List<Occurrence> unknown = occurrences.stream()
                .map(it -> it.with(change.apply(it.finding())))
                .filter(it -> !it.finding().known())
                .toList();
        return with(tally.withFindings(change), unknown);
    }

    RunReport with(CaseTally checks, List<Occurrence> unknown) {
        return new RunReport(checks, coverage, learnt, functions, unknown, steps, hits, probed, problems);
    }

    public Optional<Problem> problem() {
        return problems.stream().findFirst();
    }
}
