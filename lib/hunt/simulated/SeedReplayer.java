package hunt.simulated;

import hunt.corpus.KeptFinding;
import hunt.finding.Rate;
import hunt.planning.CorpusReplays;
import hunt.runs.Order;
import hunt.shrinking.Simplification;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import kit.Case;
import kit.Finding;
import kit.Skipped;

/** Replays the findings of a corpus under many seeds. Their exact runs have followed on other warm-ups. */
record SeedReplayer(Case c, RunPool pool, RunResults results, int nodes) implements CorpusReplays.Replayer {
    @Override
    public Rate replay(
            KeptFinding finding,
            Script script,
            int attempts,
            Predicate<List<Finding>> cameAgain,
            BooleanSupplier isOver) {
        requireFit(finding, script);
        var trials = new SeedTrials(c, pool, results, Order.of(script, 0));
        if (trials.run(attempts, run -> cameAgain.test(run.findings()), isOver))
            return new Rate(1, trials.passed() + 1);
        Optional<String> gap = trials.gap(1);
        if (gap.isPresent()) throw new Skipped(gap.get());
        return new Rate(0, trials.passed());
    }

    private void requireFit(KeptFinding finding, Script script) {
        if (StateScript.matches(script)) throw new Skipped("a simulation has no crash states");
        int needed = finding.origin().nodes();
        if (needed > 0 && needed != nodes) throw new Skipped("it needs " + needed + " nodes");
        List<String> asked = c.options().hunt().faults();
        if (!Repertoire.includesStandard(asked))
            new Repertoire(Simplification.withSimplerFaults(asked), Map.of()).requireFaultsOf(script);
    }
}
