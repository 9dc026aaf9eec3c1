package hunt;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import deploy.remote.RemoteSite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.UsageError;
import kit.text.Json;
import kit.text.ResultFile;
import kit.text.Secrets;
import kit.verdict.PassRule;
import probe.FunctionCoverage;
import search.Choices;
import search.Dice;
import search.FaultSchedule;
import search.ScheduleStep;

/**
 * Searches for a broken guarantee (docs/hunting.md). Each cluster gets drawn settings, and each of its rounds a few drawn
 * faults and operations. A finding is printed at once, shrunk, and written as a case.
 */
public final class Hunt {
    private static final Duration DEFAULT_TIME = Duration.ofMinutes(1);
    private static final Duration DEFAULT_SHRINK_TIME = Duration.ofMinutes(2);
    private static final int MIN_ROUNDS = 2;
    private static final long MIN_CLUSTER_MS = 8000;
    private static final long MAX_CLUSTER_MS = 60_000;
    /** A cluster lives at least so many times as long as its start took. */
    private static final int LIFE_PER_START = 4;

    private static final long LIFE_PER_FAILOVER = 15;
    /** For each fault of {@code --faults} that has not hit when the time is over. */
    private static final int OVERTIME_ROUNDS = 3;

    private final Case c;
    private final Clusters clusters;
    private final Coverage coverage = new Coverage(new Pace());
    private final Findings findings;
    private final Optional<Replay> replay;
    private final Dice dice;
    private final Swarm swarm;
    private final long limitMs;
    private final AtomicBoolean summarized = new AtomicBoolean();
    private final Map<String, Integer> overtime = new HashMap<>();
    private ObjectNode figures;
    private boolean keepGoing;

    private Hunt(Case c, Target.Factory factory) {
        this.c = c;
        replay = Replay.requested(c);
        findings = new Findings(c, coverage::huntedMs, this::saveAsCase);
        clusters = new Clusters(c, factory, findings);
        dice = new Dice(c.seed());
        swarm = new Swarm(dice);
        limitMs = c.options().log().searchTime().orElse(DEFAULT_TIME).toMillis();
    }

    /** Hunts for {@code --minutes}, or replays the steps of {@code --schedule} or of a {@link Replay}. */
    public static void run(Case c, Target.Factory factory) {
        if (!c.options().at().isEmpty())
            throw new Skipped("a hunt starts clusters of its own, and the server of --at runs already");
        if (RemoteSite.of(c).filter(RemoteSite::isJoined).isPresent())
            throw new Skipped("a hunt needs empty clusters, and that of --on runs already");
        if (c.keepsServers()) throw new UsageError("a hunt ends each of its clusters: leave --keep-running out");
        c.trail().logExchanges(false);
        var hunt = new Hunt(c, factory);
        c.onInterrupt(hunt::concludeEarly);
        try {
            hunt.replay.ifPresentOrElse(replay -> replay.run(c, hunt.clusters, hunt.coverage), hunt::search);
        } finally {
            hunt.saveSummary();
        }
    }

    /** Returns whether there is a verdict so far. */
    private boolean concludeEarly() {
        clusters.interrupted();
        summarize();
        return !findings.unknown().isEmpty() || (replay.isEmpty() && gap().isEmpty());
    }

    private void search() {
        // read at once, so that a hunt that ends early does not report them as ignored
        Duration shrinkTime = c.options().log().shrinkTime().orElse(DEFAULT_SHRINK_TIME);
        keepGoing = c.options().hunt().keepGoing();
        // the seed alone would not repeat them, since the draws follow the servers' timing
        for (Path attempt : c.options().hunt().earlierAttempts())
            for (Path schedule : ClusterFiles.schedulesIn(attempt)) {
                c.announce("replaying " + c.repository().shown(schedule));
                Replay.ofSchedule(c, FaultSchedule.read(schedule))
                        .attempts(1)
                        .run(c, clusters, new Coverage(coverage.pace));
            }
        if (findings.unknown().isEmpty()) {
            drawRounds();
            summarize();
            gap().ifPresent(c::untested);
        }
        shrink(shrinkTime);
    }

    private void drawRounds() {
        c.step("hunt for " + limitMs / 1000 + " s", () -> {
            try (var ticker = Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().factory())) {
                var _ = ticker.scheduleAtFixedRate(() -> c.progress(coverage.headline()), 1, 1, TimeUnit.SECONDS);
                int turn = 0;
                do huntOnNewCluster(turn++);
                while (coverage.rounds() > 0 && goesOn());
            }
        });
    }

    private List<String> namedFaults() {
        return Repertoire.named(c.options().hunt().faults());
    }

    private Optional<String> gap() {
        PassRule rule = coverage.passRule(namedFaults());
        rule.requireAnyFault();
        return rule.gap();
    }

    private boolean goesOn() {
        if (coverage.cannotHaveFaults()) return false;
        if (!keepGoing && !findings.unknown().isEmpty()) return false;
        return coverage.huntedMs() < limitMs || !overdueFaults().isEmpty();
    }

    private List<String> overdueFaults() {
        return coverage.untested(namedFaults()).stream()
                .filter(name -> coverage.huntedMs() >= limitMs && overtime.getOrDefault(name, 0) < OVERTIME_ROUNDS)
                .toList();
    }

    private void huntOnNewCluster(int turn) {
        long askedMs = c.elapsedMs();
        ClusterRun run = clusters.use(
                DiskSetting.forHunt(c),
                fixed -> Choices.drawn(fixed, c.seed(), turn),
                coverage,
                /* wantsProbes= */ true,
                // the first start includes downloads and the check of the driver
                cluster -> runRounds(cluster, turn == 0 ? 0 : c.elapsedMs() - askedMs));
        if (run.rounds().isEmpty()) overdueFaults().forEach(name -> overtime.merge(name, 1, Integer::sum));
        clusters.repeatIfUndecided(run, run.script());
    }

    private void runRounds(HuntedCluster cluster, long startMs) {
        Repertoire repertoire =
                Repertoire.of(cluster.target(), c.options().hunt().faults());
        coverage.clusterStarted(cluster.target(), repertoire);
        long servedMs = c.elapsedMs();
        int leastRounds = Math.max(1, coverage.rounds()) + MIN_ROUNDS; // the calibration does not count
        while (true) {
            runRound(cluster, repertoire);
            boolean old = coverage.rounds() >= leastRounds
                    && !cluster.hasJustGrown()
                    && c.elapsedMs() >= servedMs + lifeMs(startMs);
            if (old || !cluster.isUsable() || repertoire.names().isEmpty() || !goesOn()) return;
        }
    }

    /** A young hunt tries many settings, and an older one lets state build up. */
    private long lifeMs(long startMs) {
        long ofServer = Math.max(LIFE_PER_START * startMs, LIFE_PER_FAILOVER * coverage.pace.failoverMs());
        return Math.clamp(Math.max(ofServer, coverage.huntedMs() / 8), MIN_CLUSTER_MS, MAX_CLUSTER_MS);
    }

    private List<String> nextKinds(Repertoire repertoire) {
        Optional<String> overdue = overdueFaults().stream().findFirst();
        overdue.ifPresent(name -> overtime.merge(name, 1, Integer::sum));
        return overdue.filter(repertoire.names()::contains)
                .map(List::of)
                .orElseGet(() -> swarm.next(repertoire.names()));
    }

    private void runRound(HuntedCluster cluster, Repertoire repertoire) {
        List<String> kill = Stream.of("kill", "kill-at")
                .filter(repertoire.names()::contains)
                .limit(1)
                .toList();
        boolean calibrates = coverage.rounds() == 0 && !kill.isEmpty();
        List<String> kinds = calibrates ? kill : nextKinds(repertoire);
        long seed = dice.random().nextLong();
        var choices = Choices.drawn(c.options().hunt().choices(), c.seed(), coverage.rounds());
        if (cluster.run(seed, choices, drawSteps(cluster.target(), new Dice(seed), kinds, calibrates)))
            requireKnownChoices(c.options().hunt().choices().keySet(), coverage);
    }

    private List<ScheduleStep> drawSteps(Target target, Dice ofRound, List<String> kinds, boolean calibrates) {
        if (target.isEmbedded() && !calibrates)
            return new CrashLoop(ofRound, target.deployment(), kinds, coverage.pace.measuredMs()).draw();
        var generator = new StepGenerator(ofRound, target, kinds, coverage.pace.failoverMs());
        return calibrates ? generator.calibration() : generator.draw();
    }

    static void requireKnownChoices(Set<String> names, Coverage coverage) {
        for (String name : names)
            if (!coverage.choiceNames().contains(name))
                throw new UsageError("this hunt has no setting '" + name + "'; it has " + coverage.choiceNames());
    }

    /** At once, so that Ctrl-C leaves it. A replay is such a case already. */
    private void saveAsCase(Findings.Group group) {
        if (replay.isEmpty() && !group.first().known())
            group.script().ifPresent(script -> foundCase(group).write(script, ""));
    }

    private FoundCase foundCase(Findings.Group group) {
        return new FoundCase(c, group, findings.replayable().indexOf(group) + 1);
    }

    private void summarize() {
        saveSummary();
        if (summarized.getAndSet(true)) return;
        coverage.summary().forEach((title, line) -> c.announce(title + ": " + line));
        for (Findings.Group group : findings.all())
            if (group.count().get() > 1) c.announce(group.count() + " times: " + group.title());
    }

    /** The figures are those at the end of the rounds. Shrinking may add findings. */
    private synchronized void saveSummary() {
        if (!summarized.get()) {
            saveFunctions();
            figures = coverage.json();
        }
        ObjectNode json = figures.deepCopy();
        findings.addTo(json);
        ResultFile.keep(
                c.workspace().file("hunt.json"), Secrets.mask(json.toString()).getBytes(UTF_8));
    }

    private void saveFunctions() {
        FunctionCoverage functions = clusters.functionCoverage();
        coverage.functionsRan(functions);
        if (!functions.packages().isEmpty())
            ResultFile.keep(
                    c.workspace().file("functions.json"), Json.line(functions).getBytes(UTF_8));
    }

    private void shrink(Duration allowed) {
        List<Findings.Group> groups = findings.replayable();
        Duration left = c.options()
                .limit(c.header())
                .minusMillis(c.elapsedMs())
                .multipliedBy(2)
                .dividedBy(3);
        Duration budget = Collections.min(List.of(left, allowed));
        for (Findings.Group group : groups) {
            FoundCase found = foundCase(group);
            if (budget.isPositive())
                c.step(
                        "shrink " + group.title(),
                        () -> new Reproducer(c, clusters, findings, coverage.pace, found)
                                .shrink(budget.dividedBy(groups.size())));
            c.announce(found.instructions());
        }
        findings.replayable().stream()
                .skip(groups.size())
                .forEach(group -> c.announce("met while shrinking: " + group.title() + "; "
                        + foundCase(group).instructions()));
    }
}
