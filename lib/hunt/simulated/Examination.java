package hunt.simulated;

import hunt.clusters.Findings;
import hunt.coverage.HuntTimes;
import hunt.finding.Signature;
import hunt.finding.WithoutProbes;
import hunt.runs.Run;
import hunt.runs.Runs;
import hunt.shrinking.FailedRun;
import hunt.shrinking.ProbeControl;
import hunt.shrinking.Reproduction;
import hunt.shrinking.RunShrinker;
import hunt.shrinking.SeededTrials;
import java.time.Duration;
import kit.Case;

/** Shrinks and explains one finding, retries a crash without probes, and saves each result at once. */
final class Examination implements SeededTrials.Host {
    private final Case c;
    private final RunFindings findings;
    private final Findings.Group group;
    private final boolean suspectsProbes;
    private Run run;
    private Reproduction reproduction;
    private WithoutProbes withoutProbes;

    Examination(Case c, RunFindings findings, Findings.Group group, Run first) {
        this.c = c;
        this.findings = findings;
        this.group = group;
        suspectsProbes = first.report().probed() && ProbeControl.isCrashOrError(group.first());
        withoutProbes = suspectsProbes ? WithoutProbes.UNDECIDED : WithoutProbes.NOT_NEEDED;
        save(first, Reproduction.of(group.occurrence().orElseThrow()));
    }

    void run(Runs runs, Duration budget) {
        var trials = new SeededTrials(
                runs, Signature.of(group.first()), this, c.random().nextLong());
        var first = new FailedRun(run, reproduction.occurrence());
        if (budget.isPositive())
            new RunShrinker(first, trials, c.options().hunt().choices().keySet(), budget, this::save).run();
        boolean suspectsDelays =
                ProbeControl.isCrashOrError(group.first()) && ProbeControl.hasDelays(reproduction.script());
        if (suspectsProbes || suspectsDelays) retryWithoutProbes(trials, suspectsDelays);
    }

    private void retryWithoutProbes(SeededTrials trials, boolean suspectsDelays) {
        Duration budget = new HuntTimes(c)
                .withinLimit(
                        ProbeControl.BUDGET.dividedBy(findings.all.replayable().size()));
        if (withoutProbes.isUnconfirmed() || suspectsDelays)
            withoutProbes =
                    ProbeControl.underSeeds(reproduction.script(), run.report().probed(), trials, budget);
        findings.save(group, run, reproduction, withoutProbes);
        if (withoutProbes != WithoutProbes.NOT_NEEDED) c.announce(withoutProbes.announcement(group.title()));
    }

    private void save(Run better, Reproduction described) {
        run = better;
        reproduction = described;
        if (suspectsProbes && !run.report().probed())
            withoutProbes =
                    ProbeControl.hasDelays(described.script()) ? WithoutProbes.NOT_NEEDED : WithoutProbes.RECURRED;
        findings.save(group, run, reproduction, withoutProbes);
    }

    String announcement() {
        return findings.foundCase(group, withoutProbes).announcement(reproduction);
    }

    @Override
    public long elapsedMs() {
        return c.elapsedMs();
    }

    @Override
    public boolean isNews(Run other) {
        return findings.isNews(other);
    }

    @Override
    public void add(Run other) {
        findings.add(other);
    }

    @Override
    public void progress(String text) {
        c.progress(text);
        c.trail().note("shrink: " + text);
    }
}
