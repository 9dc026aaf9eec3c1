package hunt.realtime;

import hunt.Target;
import hunt.clusters.ClusterRun;
import hunt.clusters.Clusters;
import hunt.clusters.Findings;
import hunt.clusters.ReplayedFaults;
import hunt.corpus.KeptFinding;
import hunt.lifecycle.Attempts;
import hunt.lifecycle.Backend;
import hunt.lifecycle.HuntState;
import hunt.planning.Exploration;
import hunt.shrinking.ClusterTrials;
import hunt.shrinking.Simplification;
import hunt.shrinking.Trials;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import kit.Case;

/** Runs the rounds of a hunt on one cluster after the other. */
public final class RealTimeBackend implements Backend {
    private final HuntState hunt;
    private final Case c;
    private final Clusters clusters;
    private final Map<Script, List<ClusterRun>> controls = new HashMap<>();

    public RealTimeBackend(HuntState hunt, Clusters clusters) {
        this.hunt = hunt;
        this.clusters = clusters;
        c = hunt.c;
        hunt.functions = clusters.probes::coverage;
        hunt.cases.scriptUnderProbes = clusters::scriptUnderProbes;
    }

    @Override
    public boolean takes(Script script) {
        return !StateScript.matches(script);
    }

    @Override
    public void search(long limitMs) {
        hunt.step(
                "hunt for " + limitMs / 1000 + " s",
                () -> hunt.showing(
                        () -> Optional.of(hunt.coverage.headline()), new Exploration(hunt, clusters, limitMs)::run));
    }

    @Override
    public void repeat(Script script, Attempts attempts) {
        while (attempts.begin()) {
            if (attempts.kept.isPresent()) attempt(script, attempts);
            else c.step(attempts.title(), () -> attempt(script, attempts));
        }
    }

    private void attempt(Script script, Attempts attempts) {
        Consumer<Target> guard = target -> attempts.kept.ifPresent(finding -> requireFit(target, finding, script));
        ClusterRun run = clusters.replay(script, attempts.coverage, guard, attempts::mustHurry);
        if (attempts.kept.isEmpty()) run = clusters.repeatIfUndecided(run, script);
        boolean isWhole = !attempts.mustHurry()
                || run.rounds().size()
                        == script.rounds().size() - 1 + script.repetition().rounds();
        boolean hasPassed = isWhole && !run.isUndecided() && !run.wasEndedByFinding();
        ReplayedFaults faults = attempts.faults();
        if (!run.isUndecided()) faults.add(run);
        if (hasPassed && attempts.kept.isEmpty())
            attempts.coverage.requireKnownChoices(script.settings().keySet());
        attempts.add(run.findings(), hasPassed);
    }

    private void requireFit(Target target, KeptFinding finding, Script script) {
        finding.requireNodes(target.deployment().ids().size());
        Repertoire.of(
                        target,
                        Simplification.withSimplerFaults(c.options().hunt().faults()))
                .requireFaultsOf(script);
    }

    @Override
    public Optional<Trials> trialsOf(Findings.Group finding) {
        return Optional.of(new ClusterTrials(c, clusters, hunt.cases, finding, hunt.coverage.pace, controls));
    }
}
