package hunt.planning;

import hunt.Target;
import hunt.clusters.ClusterRun;
import hunt.clusters.Clusters;
import hunt.clusters.ReplayedFaults;
import hunt.corpus.KeptFinding;
import hunt.coverage.Coverage;
import hunt.finding.Rate;
import hunt.shrinking.Simplification;
import hunt.states.StateReplays;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import kit.Case;
import kit.Finding;
import kit.Skipped;

/** Replays the findings of a corpus in real time. */
public record ClusterReplayer(Case c, Clusters clusters, StateReplays states, Coverage coverage)
        implements CorpusReplays.Replayer {
    @Override
    public Rate replay(
            KeptFinding finding,
            Script script,
            int attempts,
            Predicate<List<Finding>> cameAgain,
            BooleanSupplier isOver) {
        if (!StateScript.matches(script)) return replayRounds(finding, script, attempts, cameAgain, isOver);
        int passes = 0;
        do {
            StateReplays.Outcome outcome = states.recordWithinHunt(script);
            if (cameAgain.test(outcome.findings)) return new Rate(1, passes + 1);
            if (outcome.hasFailed()) throw new Skipped("another finding came first");
            if (outcome.gap.isPresent()) throw new Skipped(outcome.gap.get());
        } while (++passes < attempts && !isOver.getAsBoolean());
        return new Rate(0, passes);
    }

    private Rate replayRounds(
            KeptFinding finding,
            Script script,
            int attempts,
            Predicate<List<Finding>> cameAgain,
            BooleanSupplier isOver) {
        var faults = new ReplayedFaults(script);
        Coverage own = Coverage.ofShrinking(coverage.pace);
        int perAttempt = script.repetition().clusters();
        int left = perAttempt * attempts;
        int completed = 0;
        do {
            ClusterRun run = clusters.replay(script, own, target -> requireFit(target, finding, script), isOver);
            coverage.addUndecidedOf(own);
            if (cameAgain.test(run.findings())) return new Rate(1, completed / perAttempt + 1);
            if (run.wasEndedByFinding()) throw new Skipped("another finding came first");
            faults.add(run);
            int rounds = script.rounds().size() - 1 + script.repetition().rounds();
            if (run.rounds().size() == rounds && !run.isUndecided()) completed++;
        } while (--left > 0 && !isOver.getAsBoolean());
        faults.gap(own).ifPresent(gap -> {
            throw new Skipped(gap);
        });
        if (completed < perAttempt) throw new Skipped("its repetitions were cut short; raise --minutes");
        return new Rate(0, completed / perAttempt);
    }

    private void requireFit(Target target, KeptFinding finding, Script script) {
        int nodes = finding.origin().nodes();
        if (nodes > 0 && nodes != target.deployment().ids().size()) throw new Skipped("it needs " + nodes + " nodes");
        Repertoire.of(
                        target,
                        Simplification.withSimplerFaults(c.options().hunt().faults()))
                .requireFaultsOf(script);
    }
}
