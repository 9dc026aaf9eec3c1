package hunt;

import hunt.clusters.ClusterRun;
import hunt.clusters.Clusters;
import hunt.clusters.ReplayedFaults;
import hunt.coverage.Coverage;
import hunt.finding.FindingFile;
import hunt.finding.Rate;
import hunt.finding.Recurrence;
import hunt.finding.Recurrence.Attempts;
import hunt.states.StateReplays;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.UsageError;
import kit.simulated.Simulator;
import kit.simulated.SkippedTime;
import search.FaultSchedule;
import search.ScheduleStep;

/**
 * Makes a hunt repeat given steps in place of drawing them. A finding is written as a case of this form:
 *
 * <pre>
 * Case.run(args, Replay.on("etcd").reproduced(8, 10).steps("kill leader", "await write").of(KvHunt::check));
 * </pre>
 */
public final class Replay {
    private static final int EXTRA_ATTEMPTS = 5;

    private final String target;
    private Optional<Integer> attempts = Optional.empty();
    private Optional<Integer> acceptedPasses = Optional.empty();
    private Optional<String> foundBy = Optional.empty();
    /** Present if the steps are those of a finding. */
    private Optional<Rate> rate = Optional.empty();

    private List<ScheduleStep> steps = List.of();
    private boolean needsSimulation;

    private Replay(String target) {
        this.target = target;
    }

    /** For this target, as a run names it. On any other the case is an error, and never a meaningless pass. */
    public static Replay on(String target) {
        return new Replay(target);
    }

    /** How often the steps must pass, each time on fresh clusters, unless {@code --runs} says otherwise. */
    public Replay attempts(int count) {
        attempts = Optional.of(count);
        return this;
    }

    /** Accepts so many passes as proof of a fix, as {@code --runs} does. A finding without a rate needs that. */
    public Replay goneAfter(int passes) {
        acceptedPasses = Optional.of(passes);
        return this;
    }

    /** How often the steps failed on the server with the bug. That sets the attempts, and the confidence of a pass. */
    public Replay reproduced(int failures, int ofAttempts) {
        rate = Optional.of(new Rate(failures, ofAttempts));
        attempts = Optional.empty();
        return this;
    }

    /** The steps failed in a simulation, and the rate is that of simulated runs. */
    public Replay inSimulation() {
        needsSimulation = true;
        return this;
    }

    /** The number or name of the hunting case, whose ledger rows then excuse the target's other bugs. */
    public Replay foundBy(String caseId) {
        foundBy = Optional.of(caseId);
        if (rate.isEmpty()) rate = Optional.of(Rate.UNKNOWN);
        return this;
    }

    /** That of the hunt that this case is, or replays. */
    static String huntId(Case c) {
        return c.context()
                .find(Replay.class)
                .flatMap(replay -> replay.foundBy)
                .orElse(c.header().id());
    }

    /** The steps, as docs/reference/hunts.md#steps lists them. */
    public Replay steps(String... lines) {
        steps = Stream.of(lines).map(ScheduleStep::parse).toList();
        return this;
    }

    /** Wraps the body of a case that hunts. */
    public Case.Body of(Case.Body hunt) {
        return c -> {
            String given = c.options().target(c.header());
            if (!given.equals(target))
                throw new UsageError(
                        "these steps are for " + target + ", not for " + given + ": name it by --driver or --target");
            if (needsSimulation && !Simulator.isInside())
                throw new UsageError("these steps failed in a simulation: add --simulate, or remove .inSimulation()");
            foundBy.ifPresent(c::sharesLedgerWith);
            c.context().bind(Replay.class, this);
            hunt.run(c);
        };
    }

    static Optional<Replay> requested(Case c) {
        Optional<FaultSchedule> given = FaultSchedule.replayed(c);
        if (given.isEmpty()) return c.context().find(Replay.class);
        if (!Script.canRead(given.get().steps()))
            throw new Skipped("--schedule is not that of a hunt, which has a step 'round'");
        Replay replay = ofSchedule(c, given.get());
        replay.rate = c.options()
                .log()
                .schedule()
                .flatMap(FindingFile::ofSchedule)
                .map(finding -> finding.recipe().rate());
        return Optional.of(replay);
    }

    static Replay ofSchedule(Case c, FaultSchedule schedule) {
        var replay = new Replay(c.options().target(c.header()));
        replay.steps = schedule.steps();
        return replay;
    }

    void run(Case c, Clusters clusters, StateReplays states, Coverage coverage) {
        Script script = Script.parse(steps).withSettings(c.options().hunt().choices());
        if (StateScript.opensSavedState(script)) states.openSaved(script);
        else if (StateScript.matches(script)) record(c, script, states, coverage);
        else runRounds(c, script, clusters, coverage);
    }

    private void record(Case c, Script script, StateReplays states, Coverage coverage) {
        var outcome = states.record(
                script, attemptsWanted(c), c.options().log().shrinkTime().orElse(Duration.ZERO));
        coverage.attemptsBegun.set(outcome.begun);
        coverage.attemptsPassed.set(outcome.passed);
        // a failure that the ledger excuses may be this very finding
        if (outcome.findings.isEmpty()) conclude(c, outcome.gap, outcome.passed);
        else if (!outcome.hasFailed() && foundBy.isPresent()) outcome.gap.ifPresent(c::untested);
    }

    private void runRounds(Case c, Script script, Clusters clusters, Coverage coverage) {
        var faults = new ReplayedFaults(script);
        int perAttempt = script.repetition().clusters();
        int count = perAttempt * attemptsWanted(c);
        int passes = 0;
        long startMs = spentMs(c);
        var last = new AtomicReference<ClusterRun>();
        for (int i = 1;
                i <= count
                        || (i <= count + EXTRA_ATTEMPTS
                                && (faults.gap(coverage).isPresent() || (foundBy.isPresent() && passes < count)));
                i++) {
            // a missed deadline of the case would be held against the server
            if (i > 1
                    && spentMs(c) + 2 * (spentMs(c) - startMs) / (i - 1)
                            > c.options().limit(c.header()).toMillis()) {
                c.untested("only " + (i - 1) / perAttempt
                        + " attempts fit into the time limit: lower --runs, or raise --timeout");
                return;
            }
            coverage.attemptsBegun.set(Math.ceilDiv(i, perAttempt));
            c.step(
                    title(i, count, perAttempt),
                    () -> last.set(clusters.repeatIfUndecided(clusters.replay(script, coverage), script)));
            ClusterRun run = last.get();
            if (run.findings().stream().anyMatch(finding -> !finding.known())) return;
            if (run.isUndecided() && i >= count) break;
            if (run.isUndecided()) continue;
            faults.add(run);
            if (run.wasEndedByFinding()) continue;
            coverage.requireKnownChoices(script.settings().keySet());
            coverage.attemptsPassed.set(++passes / perAttempt);
        }
        conclude(c, faults.gap(coverage), passes / perAttempt);
    }

    private static long spentMs(Case c) {
        return c.elapsedMs() - SkippedTime.total().toMillis();
    }

    /** The clusters of one attempt share a title. */
    private static String title(int cluster, int clusters, int perAttempt) {
        return "attempt " + Math.ceilDiv(cluster, perAttempt)
                + (cluster <= clusters ? " of " + clusters / perAttempt : ", for lack of evidence");
    }

    private Recurrence recurrence(Case c) {
        return Recurrence.of(rate.orElse(Rate.UNKNOWN))
                .accepting(c.options().log().runs().or(() -> acceptedPasses));
    }

    private int attemptsWanted(Case c) {
        Recurrence recurrence = recurrence(c);
        return recurrence
                .acceptedPasses()
                .or(() -> attempts)
                .orElseGet(() -> recurrence.passesWanted(needsSimulation ? Attempts.SIMULATED : Attempts.IN_REAL_TIME));
    }

    private void conclude(Case c, Optional<String> gap, int passes) {
        if (gap.isPresent()) c.untested(gap.get());
        else if (passes == 0 && foundBy.isPresent()) c.untested("a bug of the ledger ended each attempt early");
        else if (rate.isPresent()) recurrence(c).afterPasses(passes, "--runs").reportTo(c);
    }
}
