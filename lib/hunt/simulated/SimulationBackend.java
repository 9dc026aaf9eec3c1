package hunt.simulated;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.clusters.Findings;
import hunt.corpus.KeptFinding;
import hunt.finding.Signature;
import hunt.lifecycle.Attempts;
import hunt.lifecycle.Backend;
import hunt.lifecycle.HuntState;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.shrinking.SeededTrials;
import hunt.shrinking.Simplification;
import hunt.shrinking.Trials;
import hunt.simulated.site.HuntedCase;
import hunt.simulated.site.SavedRun;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kit.Case;
import kit.Finding;
import kit.verdict.PassRule;

/** Simulates the runs of a hunt on all cores, each from the checkpoint after one warm-up. */
final class SimulationBackend implements Backend {
    final RunResults results;

    private final HuntState hunt;
    private final Case c;
    private final RunPool pool;
    private Run warmUp;

    SimulationBackend(HuntState hunt, RunPool pool) {
        this.hunt = hunt;
        this.pool = pool;
        c = hunt.c;
        results = new RunResults(hunt, pool);
        hunt.functions = results::functions;
    }

    void warmUp(HuntedCase hunted, boolean keepsFiles) {
        warmUp = pool.warmUp(run -> keepsFiles || c.options().keepArtifacts() || results.needsFiles(run));
        if (!hunted.hasEndedWithoutHunt()) results.addWarmUp(warmUp);
    }

    /** Simulates an order again, and keeps its files. */
    Run repeatExactly(Order order) {
        return order.kind() == Order.Kind.WARM_UP ? warmUp : RunPool.await(pool.submit(order, _ -> true));
    }

    /** A retry has the seed of the first attempt, so the saved runs of that one are exact. */
    void repeatEarlierAttempts() {
        for (Path attempt : c.options().hunt().earlierAttempts())
            for (Order order : SavedRun.ordersIn(attempt))
                if (order.kind() != Order.Kind.WARM_UP)
                    results.add(RunPool.await(pool.submit(order, results::needsFiles)));
    }

    @Override
    public boolean takes(Script script) {
        return !StateScript.matches(script);
    }

    @Override
    public void search(long limitMs) {
        hunt.step("hunt for " + limitMs / 1000 + " s", () -> {
            new RunSearch(
                            hunt,
                            pool,
                            results,
                            Math.min(limitMs, hunt.times.left().toMillis()))
                    .run();
            if (hunt.hasFailed()) return;
            Run end = RunPool.await(pool.submit(Order.END, results::needsFiles));
            results.addFailuresOf(end.withoutFailuresOf(warmUp));
        });
    }

    /** Each attempt has a new seed. */
    @Override
    public void repeat(Script script, Attempts attempts) {
        attempts.kept.ifPresent(finding -> requireFit(finding, script));
        Order order = Order.of(script, 0);
        Supplier<Optional<Order>> orders =
                () -> attempts.begin() ? Optional.of(order.withSeed(c.random().nextLong())) : Optional.empty();
        pool.runAll(orders, run -> counts(run) && results.needsFiles(run), run -> {
            List<Finding> findings = counts(run) ? results.addFailuresOf(run) : List.of();
            run.gap().ifPresent(run.report().problem().isPresent() ? attempts::refuse : attempts::lacksEvidence);
            if (run.hasPassed()) {
                attempts.coverage.merge(run.name(), run.report().coverage());
                attempts.faults().merge(run.report().hits());
            }
            attempts.add(findings, run.hasPassed());
            c.progress(attempts.title());
            return !attempts.isDecided();
        });
    }

    /** Steps that do not fit the cluster, and a lack of evidence, concern only their attempts. */
    private static boolean counts(Run run) {
        return !run.findings().isEmpty() || run.isUnfinished() || run.hasPassed();
    }

    private void requireFit(KeptFinding finding, Script script) {
        finding.requireNodes(warmUp.report().coverage().totals().nodes());
        List<String> asked = c.options().hunt().faults();
        if (!Repertoire.includesStandard(asked))
            new Repertoire(Simplification.withSimplerFaults(asked), Map.of()).requireFaultsOf(script);
    }

    @Override
    public Optional<Trials> trialsOf(Findings.Group finding) {
        return Optional.of(new SeededTrials(
                pool,
                Signature.of(finding.first()),
                results.savedRuns.hostOf(finding),
                c.random().nextLong()));
    }

    @Override
    public void confirm() {
        results.savedRuns.confirm();
    }

    @Override
    public void addTo(PassRule rule) {
        pool.stalled().ifPresent(state -> rule.lacksEvidence("interrupted: " + state));
        if (hunt.isInterrupted() && !results.hasRunAfterWarmUp())
            rule.lacksEvidence("interrupted before the first run ended");
    }

    @Override
    public void addTo(ObjectNode figures) {
        results.addTo(figures);
    }
}
