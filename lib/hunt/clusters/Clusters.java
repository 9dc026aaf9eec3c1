package hunt.clusters;

import cluster.DisksRefused;
import cluster.LossyDisks;
import cluster.Stacks;
import deploy.AssertionFiles;
import deploy.Deployment;
import deploy.LoopbackOnly;
import fault.CrashPointTries;
import hunt.RefusedSetting;
import hunt.Round;
import hunt.Target;
import hunt.coverage.Coverage;
import hunt.coverage.TimeProfile;
import hunt.execution.RoundPlan;
import hunt.execution.RoundState;
import hunt.execution.Watchdog;
import hunt.steps.DiskSetting;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import kit.Case;
import kit.Inconclusive;
import kit.Observation;
import kit.SetupError;
import kit.Skipped;
import kit.UsageError;
import links.netns.Fabric;
import org.apache.commons.lang3.StringUtils;
import probe.Probes;
import search.Choices;

/** Starts and ends the clusters of a hunt. It does without the faults that the server or the machine cannot have. */
public final class Clusters {
    private static final int REPETITIONS = 2;

    private final Case c;
    private final Target.Factory factory;
    private final BiFunction<Case, RoundState, Round> views;
    public final Findings findings;
    public final Probes probes;
    public final CrashPointTries crashPoints = new CrashPointTries();
    private final Set<String> healthyTemplates = new HashSet<>();
    private final Set<String> refusedSettings = new HashSet<>();
    private final Map<String, Supplier<Script>> probedScripts = new HashMap<>();
    private Optional<ClusterRun> previous = Optional.empty();
    private volatile Optional<HuntedCluster> running = Optional.empty();
    private boolean triedWithoutLinks;
    private Optional<String> noDisks;
    /** The failure after which clusters started without links. */
    private Optional<String> noLinks = Optional.empty();

    private List<String> missingFaults = List.of();
    private boolean probed;
    private boolean served;
    private int started;

    /** The function is the constructor of a round, which is no part of the API. */
    public Clusters(Case c, BiFunction<Case, RoundState, Round> views, Target.Factory factory, Findings findings) {
        this.views = views;
        this.findings = findings;
        this.c = c;
        this.factory = factory;
        noDisks = LossyDisks.unavailable(c);
        if (noDisks.isPresent()) MissingFaults.skipBundledHuntWithoutDisks(c);
        noDisks.ifPresent(reason -> c.announce("no disk faults on running nodes: " + reason));
        probes = new Probes(c);
        probed = c.options().hunt().usesProbes();
    }

    /** Runs work on a new cluster, and ends the cluster. The function makes its settings from the fixed ones. */
    public ClusterRun use(
            Map<String, String> fixed,
            Function<Map<String, String>, Choices> settings,
            Coverage coverage,
            Optional<Script> replayed,
            Consumer<HuntedCluster> work) {
        while (true) {
            previous.ifPresent(run -> run.files().deleteIfSpent());
            Map<String, String> possible = noDisks.isEmpty() ? fixed : DiskSetting.onRealDisk(fixed);
            Choices drawn = settings.apply(possible).avoiding(refusedSettings);
            var run = new ClusterRun(c, "c" + ++started, drawn, coverage, findings, replayed);
            previous = Optional.of(run);
            try {
                useOnce(run, possible, replayed.map(Script::hasFailpoints).orElse(true), work);
                if (replayed.isEmpty()) missingFaults.forEach(c::untested);
                return run;
            } catch (RefusedSetting e) {
                run.files().clusterEnded();
                refusedSettings.add(e.setting);
                coverage.leaveOut(e.setting, e.getMessage());
            } catch (Skipped | SetupError | UsageError e) {
                // the next cluster may have the same names, and must not meet this one's data
                if (served && !(e instanceof SetupError)) run.files().clusterEnded();
                if (served || e instanceof UsageError || !doWithLess(e)) throw e;
            }
        }
    }

    private boolean doWithLess(RuntimeException failure) {
        boolean skipped = failure instanceof Skipped;
        String dropped;
        if (noDisks.isEmpty() && failure instanceof DisksRefused) {
            noDisks = Optional.of(failure.getMessage());
            dropped = "disk faults";
        } else if (noLinks.isEmpty() && (skipped || (Fabric.here().isEntered() && !triedWithoutLinks))) {
            noLinks = Optional.of(StringUtils.substringBefore(failure.getMessage(), "\n"));
            triedWithoutLinks = true;
            dropped = "network faults";
        } else if (probed && !skipped && probes.wereUsed()) {
            probed = false;
            noLinks = Optional.empty(); // doing without them has not helped
            dropped = "probes";
        } else {
            return false;
        }
        c.announce("trying without " + dropped + ": " + failure.getMessage());
        return true;
    }

    private void useOnce(ClusterRun run, Map<String, String> fixed, boolean wantsProbes, Consumer<HuntedCluster> work) {
        Observation seen = c.observe(() -> c.scoped(() -> {
            if (probed && wantsProbes) {
                c.context().bind(Probes.class, probes);
                probedScripts.put(run.name(), run::script);
            }
            c.context().bind(CrashPointTries.class, crashPoints);
            HuntedCluster cluster = start(run, DiskSetting.select(c, fixed, run.settings()));
            running = Optional.of(cluster);
            try {
                work.accept(cluster);
                cluster.finish();
            } finally {
                running = Optional.empty();
                run.coverage().time.enter(TimeProfile.Phase.CLUSTER_STARTS);
                cluster.target().deployment().markJudged();
            }
        }));
        if (!served && !seen.gaps().isEmpty())
            throw new Inconclusive(seen.gaps().getFirst());
        run.foundOutsideRounds(seen.violations());
        if (!seen.gaps().isEmpty() && run.findings().isEmpty() && !run.isUndecided())
            run.undecided(seen.gaps().getFirst(), seen.hasUndecidedCheck());
        run.files().clusterEnded();
        Script script = run.script(); // the run itself holds a whole history
        if (run.findings().isEmpty()) probedScripts.remove(run.name());
        else probedScripts.replace(run.name(), () -> script);
    }

    /** The steps of a cluster with a finding, if its nodes had probes. */
    public Optional<Script> scriptUnderProbes(String cluster) {
        return Optional.ofNullable(probedScripts.get(cluster))
                .filter(_ -> probes.wereUsed())
                .map(Supplier::get);
    }

    private HuntedCluster start(ClusterRun run, boolean wantsLossyDisks) throws Exception {
        c.context().bind(Choices.class, run.settings());
        if (noLinks.isPresent()) c.context().bind(LoopbackOnly.class, new LoopbackOnly());
        var assertions = new AssertionFiles(c);
        c.context().bind(AssertionFiles.class, assertions);
        Target target = launch(new Target.Setup(run.name(), noLinks.isEmpty(), wantsLossyDisks, run.settings()));
        served = true;
        Deployment deployment = target.deployment();
        missingFaults = MissingFaults.gaps(c, target, noDisks, noLinks.or(deployment::obstacleToPartitions));
        if (Repertoire.of(target, c.options().hunt().faults()).hasNetworkFaults()) {
            deployment.network().requireTraffic();
            deployment.network().links().stopProbing();
        }
        return new HuntedCluster(c, target, run, assertions, healthyTemplates, views);
    }

    private Target launch(Target.Setup setup) throws Exception {
        try {
            // downloads and builds have their own messages and limits
            if (!served) return probes.tryStart(() -> factory.start(setup));
            var target = new AtomicReference<Target>();
            new Watchdog(c, () -> {}).watch("the start of " + setup.name(), () -> target.set(factory.start(setup)));
            return target.get();
        } catch (SetupError e) {
            if (e.isTimeout())
                Stacks.save(c.open(Deployment.class).stream()
                        .flatMap(deployment -> deployment.processes().stream())
                        .distinct()
                        .toList());
            throw e;
        }
    }

    /** Runs a script on a new cluster, up to the first round that does not pass. */
    public ClusterRun replay(Script script, Coverage coverage) {
        return replay(script, coverage, _ -> {}, () -> false);
    }

    /** The same, unless the guard throws. No round is repeated once the time is over. */
    public ClusterRun replay(Script script, Coverage coverage, Consumer<Target> guard, BooleanSupplier isOver) {
        return use(script.settings(), Choices::fixed, coverage, Optional.of(script), cluster -> {
            guard.accept(cluster.target());
            coverage.clusterStarted(cluster.target(), new Repertoire(List.of(), Map.of()));
            script.rounds().forEach(round -> round.steps().forEach(new StepSyntax(cluster.target())::require));
            for (int turn = 0;
                    turn < script.rounds().size() - 1 + script.repetition().rounds();
                    turn++) {
                if (turn >= script.rounds().size() && (!cluster.isUsable() || isOver.getAsBoolean())) return;
                Script.Part round = script.rounds().get(script.indexAt(turn));
                if (!cluster.isUsable())
                    throw new Inconclusive("the schedule has more rounds than this cluster can run");
                if (!cluster.run(c.random().nextLong(), Choices.fixed(round.choices()), RoundPlan.of(round.steps())))
                    return;
            }
        });
    }

    /**
     * Repeats the script of a run that lacks evidence, and returns the last run. That settles the others if it is
     * decided, and each kind of fault of the undecided round has hit again.
     */
    public ClusterRun repeatIfUndecided(ClusterRun first, Script script) {
        if (!first.isWorthRepeating()) return first;
        List<ClusterRun> runs = new ArrayList<>(List.of(first));
        int round = first.rounds().size();
        Set<String> untested = new HashSet<>(first.faultsThatHit(round));
        for (int i = 0; i < REPETITIONS; i++) {
            ClusterRun repeated = replay(script, first.coverage());
            runs.add(repeated);
            if (repeated.isWorthRepeating()) continue;
            if (repeated.isUndecided()) break;
            untested.removeAll(repeated.faultsThatHit(round));
            if (!untested.isEmpty() && repeated.findings().isEmpty()) continue;
            runs.forEach(run -> first.coverage().settled(run.name()));
            break;
        }
        return runs.getLast();
    }

    public Optional<ClusterRun> latest() {
        return previous;
    }

    /** Deletes the files of all clusters so far, even those that were kept. */
    public void deleteFiles() {
        previous.ifPresent(run -> run.files().deleteIfSpent());
        previous = Optional.empty();
        for (int number = 1; number <= started; number++) new ClusterFiles(c, "c" + number).deleteKept();
    }

    public void interrupted() {
        running.ifPresent(HuntedCluster::interrupted);
    }
}
