package hunt.lifecycle;

import hunt.clusters.ClusterFiles;
import hunt.clusters.Findings;
import hunt.coverage.Coverage;
import hunt.shrinking.ProbeControl;
import hunt.shrinking.Trials;
import hunt.steps.Script;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Skipped;
import kit.verdict.PassRule;
import search.FaultSchedule;

/**
 * A whole hunt: earlier findings, the search, shrinking, confirmation and the report. All that depends on where its
 * runs take place is behind {@link Backend}.
 */
public final class Lifecycle {
    private final HuntState hunt;
    private final Case c;
    private final List<Backend> backends;
    private final HuntSummary summary;
    private boolean searches;

    public Lifecycle(HuntState hunt, List<Backend> backends) {
        this.hunt = hunt;
        this.backends = backends;
        c = hunt.c;
        summary = new HuntSummary(hunt, backends);
    }

    /**
     * Hunts for {@code --minutes}.
     *
     * @param phases the back ends that search, in their order
     */
    public void search(List<Backend> phases) {
        searches = true;
        hunt.times.forecast().ifPresent(c::announce);
        run(hunt.times.shrinking(), () -> {
            hunt.unlessInterrupted(this::replayEarlierAttempts);
            if (hunt.hasFailed() && !c.options().hunt().earlierAttempts().isEmpty()) return;
            hunt.unlessInterrupted(this::replayCorpus);
            for (Backend phase : phases)
                if (!hunt.foundEnough() && !hunt.isInterrupted())
                    phase.search(
                            hunt.times.phaseMs(phase.equals(phases.getLast()), hunt.timeOutsideRoundsMs.getAsLong()));
            summary.print();
            if (!hunt.foundEnough()) gap().ifPresent(c::untested);
        });
    }

    /** Runs given steps in place of a search. Their findings are shrunk only on request. */
    public void replay(Runnable steps) {
        run(c.options().log().shrinkTime().orElse(Duration.ZERO), steps);
    }

    private void run(Duration shrinkTime, Runnable findBugs) {
        try {
            findBugs.run();
            if (c.options().simulation().inspects()) return; // a further run would overwrite the inspected files
            new Diagnoses(hunt, this::trialsOf).run(hunt.times.withinLimit(shrinkTime));
            hunt.unlessInterrupted(this::runControls);
            backends.forEach(backend -> hunt.unlessInterrupted(backend::confirm));
        } finally {
            hunt.cases.doubtUnconfirmed();
            summary.save();
        }
    }

    /** The first back end that can run these steps. Only a simulated hunt lacks one for some. */
    public Backend backendOf(Script script) {
        return backends.stream()
                .filter(backend -> backend.takes(script))
                .findFirst()
                .orElseThrow(() -> new Skipped("a simulation has no crash states"));
    }

    /** When the runner retries a case, its seed would not repeat the failure, since draws follow the servers' timing. */
    private void replayEarlierAttempts() {
        for (Path attempt : c.options().hunt().earlierAttempts())
            for (Path schedule : ClusterFiles.schedulesIn(attempt)) {
                c.announce("replaying " + c.repository().shown(schedule));
                Script script = Script.parse(FaultSchedule.read(schedule).steps());
                new GivenSteps(script, 1, false, Optional.empty())
                        .run(hunt, backendOf(script), new Coverage(hunt.coverage.pace));
            }
    }

    private void replayCorpus() {
        long endMs = c.elapsedMs() + hunt.times.corpusReplaysMs();
        if (!hunt.foundEnough())
            new CorpusReplays(hunt, this::backendOf).run(() -> hunt.foundEnough() || c.elapsedMs() > endMs);
    }

    /** Casebook's own probes and delays may have caused a crash or a hang, so its steps run again without them. */
    private void runControls() {
        long endMs = c.elapsedMs() + hunt.times.withinLimit(ProbeControl.BUDGET).toMillis();
        for (Findings.Group group : hunt.findings.unknown())
            trialsOf(group).ifPresent(trials -> new ProbeControl(c, hunt.cases, trials).decide(group, endMs));
    }

    private Optional<Trials> trialsOf(Findings.Group group) {
        Backend backend = group.occurrence().map(it -> backendOf(it.script())).orElse(backends.getLast());
        return backend.trialsOf(group);
    }

    /** The reason for which a search without findings may not pass. */
    private Optional<String> gap() {
        PassRule rule = hunt.coverage.passRuleOfSearch(c.options().hunt().faults());
        backends.forEach(backend -> backend.addTo(rule));
        return rule.gap();
    }

    /** Whether the runs so far decide the case. */
    public boolean hasVerdict() {
        return hunt.hasFailed() || (searches && gap().isEmpty());
    }

    /** Reports from another thread, after Ctrl-C. Returns {@link #hasVerdict}. */
    public boolean concludeEarly() {
        hunt.interrupt();
        summary.print();
        hunt.cases.doubtUnconfirmed();
        return hasVerdict();
    }
}
