package hunt;

import deploy.remote.RemoteSite;
import hunt.clusters.ClusterFiles;
import hunt.clusters.Clusters;
import hunt.clusters.Findings;
import hunt.clusters.Occurrence;
import hunt.corpus.HuntMemory;
import hunt.coverage.Coverage;
import hunt.coverage.HuntTimes;
import hunt.coverage.Pace;
import hunt.inner.InnerRun;
import hunt.planning.ClusterReplayer;
import hunt.planning.CorpusReplays;
import hunt.planning.Exploration;
import hunt.shrinking.FoundCase;
import hunt.shrinking.ProbeControl;
import hunt.shrinking.Reproducer;
import hunt.shrinking.Reproduction;
import hunt.shrinking.Trials;
import hunt.states.StatePhase;
import hunt.states.StateReplays;
import hunt.states.StateTargets;
import hunt.steps.StateScript;
import hunt.summary.HuntSummary;
import hunt.summary.SimulationHint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kit.Case;
import kit.Skipped;
import kit.UsageError;
import kit.simulated.Simulator;
import kit.verdict.PassRule;
import search.FaultSchedule;

/**
 * Searches for a broken guarantee (docs/hunting.md). Each cluster gets drawn settings, and each of its rounds a few drawn
 * faults and operations. A finding is printed at once, shrunk, and written as a case.
 */
public final class Hunt {
    private final Case c;
    private final Clusters clusters;
    private final Coverage coverage = new Coverage(new Pace());
    private final StatePhase states;
    private final StateReplays stateReplays;
    private final Findings findings;
    private final ProbeControl probeControl;
    private final Map<String, Reproduction> shrunkByTitle = new HashMap<>();
    private final Optional<Replay> replay;
    private final HuntMemory memory;
    private final String huntId;
    private final HuntTimes times;
    private final HuntSummary summary;
    private boolean keepGoing;

    private Hunt(Case c, Target.Factory factory) {
        this.c = c;
        replay = Replay.requested(c);
        huntId = Replay.huntId(c);
        findings = new Findings(c, this::huntedMs, this::saveAsCase);
        clusters = new Clusters(c, Round::new, factory, findings);
        probeControl = new ProbeControl(c, clusters, findings, coverage.pace);
        memory = new HuntMemory(c, replay.isPresent() || Simulator.isInside());
        times = new HuntTimes(c);
        var targets = new StateTargets(c, factory, findings, this::foundCase);
        states = new StatePhase(c, targets, times.searchMs());
        stateReplays = new StateReplays(c, targets);
        summary = new HuntSummary(
                c,
                coverage,
                findings,
                memory,
                clusters.probes::coverage,
                it -> states.addTo(it, coverage.rounds() > 0));
    }

    private long huntedMs() {
        return states.huntedMs() + coverage.huntedMs();
    }

    /** Hunts for {@code --minutes}, or replays the steps of {@code --schedule} or of a {@link Replay}. */
    public static void run(Case c, Target.Factory factory) {
        if (!c.options().at().isEmpty())
            throw new Skipped("a hunt starts clusters of its own, and the server of --at runs already");
        if (RemoteSite.of(c).filter(RemoteSite::isJoined).isPresent())
            throw new Skipped("a hunt needs empty clusters, and that of --on runs already");
        if (c.keepsServers()) throw new UsageError("a hunt ends each of its clusters: leave --keep-running out");
        if (c.options().pauseOnFailure())
            throw new UsageError("a hunt cannot pause between its timed faults: leave --pause-on-failure out");
        c.trail().logExchanges(false);
        var hunt = new Hunt(c, factory);
        if (Simulator.isInside() && hunt.replay.isEmpty()) hunt.followOrders();
        else hunt.runAlone();
    }

    private void followOrders() {
        var run = InnerRun.begin(c, clusters, findings);
        if (states.isWanted()) states.run(() -> true, times::withinLimit); // says why a simulation has none
        run.warmUpAndFollowOrder();
    }

    private void runAlone() {
        c.onInterrupt(this::concludeEarly);
        try {
            replay.ifPresentOrElse(this::replay, this::search);
            retryWithoutProbes();
        } finally {
            doubtUnconfirmed();
            summary.save();
        }
    }

    /** Returns whether there is a verdict so far. */
    private boolean concludeEarly() {
        clusters.interrupted();
        states.interrupted();
        summary.print(foundEnough());
        doubtUnconfirmed();
        return !findings.unknown().isEmpty() || (replay.isEmpty() && gap().isEmpty());
    }

    private void replay(Replay given) {
        Optional<Duration> shrinkTime = c.options().log().shrinkTime();
        given.run(c, clusters, stateReplays, coverage);
        shrinkTime.ifPresent(this::shrink);
    }

    private void search() {
        // read at once, so that a hunt that ends early does not report them as ignored
        Duration shrinkTime = times.shrinking();
        keepGoing = c.options().hunt().keepGoing();
        var exploration = new Exploration(c, clusters, coverage, memory, this::foundEnough);
        // the seed alone would not repeat them, since the draws follow the servers' timing
        for (Path attempt : c.options().hunt().earlierAttempts())
            for (Path schedule : ClusterFiles.schedulesIn(attempt)) {
                c.announce("replaying " + c.repository().shown(schedule));
                Replay.ofSchedule(c, FaultSchedule.read(schedule))
                        .attempts(1)
                        .run(c, clusters, stateReplays, new Coverage(coverage.pace));
            }
        boolean retryFailed = !findings.unknown().isEmpty();
        long replaysEndMs = c.elapsedMs() + times.corpusReplaysMs();
        if (!retryFailed)
            new CorpusReplays(c, memory, new ClusterReplayer(c, clusters, stateReplays, coverage))
                    .run(() -> foundEnough() || c.elapsedMs() > replaysEndMs);
        if (!retryFailed && !foundEnough()) {
            if (states.isWanted()) showing(states::headline, () -> states.run(this::foundEnough, times::withinLimit));
            if (!states.isAlone() && !foundEnough()) drawRounds(exploration);
            summary.print(foundEnough());
            if (findings.unknown().isEmpty() && gap().isEmpty()) SimulationHint.give(c, coverage);
            if (!foundEnough()) gap().ifPresent(c::untested);
        }
        shrink(shrinkTime);
    }

    private void drawRounds(Exploration exploration) {
        long liveMs = states.liveMs();
        c.step(
                "hunt for " + liveMs / 1000 + " s",
                () -> showing(() -> Optional.of(coverage.headline()), () -> exploration.run(liveMs)));
    }

    private void showing(Supplier<Optional<String>> progress, Runnable work) {
        try (var ticker = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().factory())) {
            var _ = ticker.scheduleAtFixedRate(() -> progress.get().ifPresent(c::progress), 1, 1, TimeUnit.SECONDS);
            work.run();
        }
    }

    private Optional<String> gap() {
        PassRule rule = coverage.passRuleOfSearch(c.options().hunt().faults());
        states.addTo(rule);
        return rule.gap();
    }

    private boolean foundEnough() {
        return !keepGoing && !findings.unknown().isEmpty();
    }

    /** At once, so that Ctrl-C leaves it.  */
    private void saveAsCase(Findings.Group group) {
        group.occurrence().map(Reproduction::of).ifPresent(foundCase(group)::write);
    }

    private FoundCase foundCase(Findings.Group group) {
        return new FoundCase(
                c, group, findings.replayable().indexOf(group) + 1, memory, huntId, probeControl.resultOf(group));
    }

    private void retryWithoutProbes() {
        long endMs = c.elapsedMs() + times.withinLimit(ProbeControl.BUDGET).toMillis();
        for (Findings.Group group : findings.unknown()) {
            if (!probeControl.resultOf(group).isUnconfirmed()) continue;
            Optional<Reproduction> best = Optional.ofNullable(shrunkByTitle.get(group.title()))
                    .or(() -> group.occurrence().map(Reproduction::of));
            probeControl.decide(group, best, endMs);
            best.ifPresent(foundCase(group)::write);
        }
    }

    private void doubtUnconfirmed() {
        ProbeControl.conclude(c, findings, group -> probeControl.resultOf(group).isUnconfirmed());
    }

    /** Crash states are shrunk in their own phase. */
    private List<Findings.Group> liveFindings() {
        return findings.replayable().stream()
                .filter(group ->
                        !StateScript.matches(group.occurrence().orElseThrow().script()))
                .toList();
    }

    private void shrink(Duration allowed) {
        List<Findings.Group> groups = liveFindings();
        Duration budget = times.withinLimit(allowed);
        for (Findings.Group group : groups) {
            if (budget.isPositive())
                c.step("shrink " + group.title(), () -> shrink(group, budget.dividedBy(groups.size())));
            else announce(group, Reproduction.of(group.occurrence().orElseThrow()));
        }
        liveFindings().stream()
                .skip(groups.size())
                .forEach(group -> c.announce("met while shrinking: " + group.title() + "; "
                        + foundCase(group).instructions()));
    }

    private void shrink(Findings.Group group, Duration budget) {
        Occurrence first = group.occurrence().orElseThrow();
        findings.seek(group.first(), budget);
        Reproduction result = new Reproducer(
                        c, new Trials(c, clusters, findings, first.script()), coverage.pace, foundCase(group), budget)
                .shrink(first);
        shrunkByTitle.put(group.title(), result);
        foundCase(group).write(result);
        announce(group, result);
    }

    private void announce(Findings.Group group, Reproduction result) {
        c.announce((findings.replayable().size() > 1 ? group.title() + ": " : "")
                + foundCase(group).announcement(result));
    }
}
