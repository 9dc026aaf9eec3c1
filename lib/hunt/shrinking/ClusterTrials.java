package hunt.shrinking;

import hunt.clusters.ClusterRun;
import hunt.clusters.Clusters;
import hunt.clusters.Findings;
import hunt.clusters.Occurrence;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.finding.Rate;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kit.Case;

/** Replays scripts in search of one finding, and learns how long that takes to come. */
public final class ClusterTrials implements Trials {
    private static final int CONTROL_ATTEMPTS = 3;
    static final int ATTEMPTS = 10;
    private static final int MAX_MISSES = 2;
    private static final int MAX_CLUSTERS_PER_ATTEMPT = 4;
    static final int MAX_REPEATS = 200;
    /** A bug that comes at random stays away for so many mean times in one trial of twelve. */
    private static final double PATIENCE = 2.5;

    private final Case c;
    private final Clusters clusters;
    private final Findings findings;
    private final FoundCases cases;
    private final Findings.Group group;
    private final Pace huntPace;
    private final Map<Script, List<ClusterRun>> controls;
    /** Its faults are allowed even if this hunt would not draw them. */
    private Script original;

    private long meanMs;
    private int roundsOfLastFailure;

    /**
     * The result of a trial.
     *
     * @param tested whether the script ran, and either failed or passed for its whole time
     */
    record Outcome(Optional<ClusterRun> failed, long millis, boolean tested) {}

    /**
     * The result of several attempts.
     *
     * @param clusters the most that a failing attempt has needed
     */
    record Measurement(Rate rate, int clusters, Optional<ClusterRun> lastFailed) {
        boolean isLow() {
            return rate.attempts() - rate.failures() > MAX_MISSES;
        }
    }

    /** The map has the runs of earlier controls, which the findings of one round share. */
    public ClusterTrials(
            Case c,
            Clusters clusters,
            FoundCases cases,
            Findings.Group group,
            Pace pace,
            Map<Script, List<ClusterRun>> controls) {
        this.c = c;
        this.clusters = clusters;
        this.cases = cases;
        this.group = group;
        this.controls = controls;
        findings = clusters.findings;
        huntPace = pace;
    }

    @Override
    public Shrinker.Subject shrinking(Duration budget) {
        Occurrence first = group.occurrence().orElseThrow();
        original = first.script();
        findings.seek(group.first(), budget);
        return new TimedShrinking(c, this, first, better -> cases.save(group, better), budget);
    }

    @Override
    public Answer control(Script script, Limit limit) {
        original = script;
        List<ClusterRun> runs = controls.computeIfAbsent(script, _ -> new ArrayList<>());
        findings.seek(group.first(), Duration.ofMillis(limit.endMs() - c.elapsedMs()));
        long lastStartMs = limit.lastStartMs(c.elapsedMs());
        for (int i = runs.size(); i < CONTROL_ATTEMPTS && !showsFinding(runs) && c.elapsedMs() < lastStartMs; i++) {
            Optional<ClusterRun> run = once(script, huntPace, () -> c.elapsedMs() >= lastStartMs);
            run.ifPresent(runs::add);
            run.ifPresent(ClusterRun::discardEvidence);
        }
        return Answer.of(showsFinding(runs), runs.stream().anyMatch(ClusterTrials::hasPassed));
    }

    private boolean showsFinding(List<ClusterRun> runs) {
        return runs.stream().flatMap(run -> run.findings().stream()).anyMatch(findings::isSought);
    }

    /** The latest scripts weigh most. */
    void learn(long millisToFail) {
        meanMs = meanMs == 0 ? millisToFail : (meanMs + millisToFail) / 2;
    }

    long meanMs() {
        return meanMs;
    }

    long patienceMs() {
        return (long) (PATIENCE * meanMs());
    }

    /** Repeats the last round until the finding comes or the time is over, on further clusters if one ends. */
    Outcome run(Script script, long limitMs) {
        long from = c.elapsedMs();
        BooleanSupplier isOver = () -> c.elapsedMs() - from >= limitMs;
        // a stall of the machine must not end it before the round in which the finding came last
        var repeatsOwed =
                new AtomicInteger(roundsOfLastFailure - script.rounds().size());
        BooleanSupplier endsRepeats = () -> repeatsOwed.getAndDecrement() <= 0 && isOver.getAsBoolean();
        Optional<ClusterRun> run;
        boolean clean = true;
        do {
            run = once(script.repeated(MAX_REPEATS), huntPace, endsRepeats);
            clean &= run.filter(ClusterTrials::hasPassed).isPresent();
        } while (run.isPresent() && run.get().sought().isEmpty() && !isOver.getAsBoolean());
        Optional<ClusterRun> failed = run.filter(it -> it.sought().isPresent());
        failed.ifPresent(it -> roundsOfLastFailure = it.rounds().size());
        long millis = c.elapsedMs() - from;
        c.trail()
                .note("shrink: " + (failed.isPresent() ? "failed" : "no failure") + " after " + millis + " ms: "
                        + script.body());
        return new Outcome(failed, millis, failed.isPresent() || clean);
    }

    /**
     * Runs the script as its case will, without the hunt's failover time. An attempt that the budget cuts short is a miss.
     *
     * @param hasAlternative whether to stop once the rate is low, if there is time for another script
     */
    Measurement measure(Script script, LongSupplier leftMs, boolean hasAlternative) {
        var pace = new Pace();
        var soFar = new Measurement(Rate.UNKNOWN, 1, Optional.empty());
        while (soFar.rate.attempts() < ATTEMPTS && leftMs.getAsLong() > meanMs()) {
            if (hasAlternative && soFar.isLow() && leftMs.getAsLong() > ATTEMPTS * meanMs()) break;
            Optional<ClusterRun> failed = Optional.empty();
            int used = 0;
            while (failed.isEmpty() && used < MAX_CLUSTERS_PER_ATTEMPT && leftMs.getAsLong() > 0) {
                failed = once(script, pace, () -> leftMs.getAsLong() <= 0)
                        .filter(run -> run.sought().isPresent());
                used++;
            }
            if (failed.isPresent()) soFar.lastFailed.ifPresent(ClusterRun::discardEvidence);
            soFar = new Measurement(
                    soFar.rate.plus(failed.isPresent() ? 1 : 0, 1),
                    Math.max(soFar.clusters, failed.isPresent() ? used : 1),
                    failed.or(soFar::lastFailed));
        }
        c.trail().note("shrink: " + soFar.rate + ": " + script.body());
        return soFar;
    }

    private static boolean hasPassed(ClusterRun run) {
        return !run.wasEndedByFinding() && !run.isUndecided();
    }

    /** Empty if the cluster cannot have the script. Any other new finding counts for the case. */
    private Optional<ClusterRun> once(Script script, Pace pace, BooleanSupplier isOver) {
        c.progress("replaying " + script.body().size() + " steps");
        int before = findings.all().size();
        List<String> allowed = new ArrayList<>(c.options().hunt().faults());
        allowed.add(Repertoire.STANDARD);
        if (script.settings().equals(original.settings())) allowed.addAll(StepSyntax.faultsOf(original.body()));
        List<ClusterRun> runs = new ArrayList<>();
        var _ = c.rehearse(() -> runs.add(clusters.replay(
                script,
                Coverage.ofShrinking(pace),
                target -> Repertoire.of(target, allowed).requireFaultsOf(script),
                isOver)));
        findings.all().stream().skip(before).forEach(group -> c.adopt(group.first()));
        // the sought finding may have come under another check, which then has not held
        for (ClusterRun run : runs)
            run.sought()
                    .map(Occurrence::finding)
                    .filter(it -> !it.known() && !c.unexpected().contains(it.check()))
                    .ifPresent(c::adopt);
        return runs.stream().findFirst();
    }
}
