package hunt.simulated;

import hunt.corpus.HuntMemory;
import hunt.coverage.HuntTimes;
import hunt.planning.CorpusReplays;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.simulated.site.HuntedCase;
import hunt.simulated.site.RealTimeLimit;
import hunt.simulated.site.SavedRun;
import hunt.simulated.site.SimulatedCase;
import hunt.summary.HuntSummary;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import kit.Case;
import kit.Result;
import kit.SetupError;
import kit.SimulationOptions;
import kit.SplitCase;
import kit.UsageError;

/** The outer case of a simulated hunt (docs/reference/simulated-runs.md). Its checks are those of all runs. */
public final class SimulatedHunt {
    private final Case c;
    private final RunPool pool;
    private final HuntTimes times;
    private final HuntMemory memory;
    private final RunResults results;
    private final RunFindings findings;
    private final HuntSummary summary;
    private final Optional<RunReplay> replay;
    private final boolean keepGoing;
    private Run warmUp;
    private boolean isInterrupted;

    private SimulatedHunt(Case c, RunPool pool) {
        this.c = c;
        this.pool = pool;
        Optional<Path> replayed = c.options().simulation().replayOf();
        times = new HuntTimes(c);
        keepGoing = c.options().hunt().keepGoing();
        memory = new HuntMemory(c, replayed.isPresent());
        results = new RunResults(c, pool, memory);
        findings = results.findings;
        summary = new HuntSummary(c, results.coverage, findings.all, memory, results::functions, results::addTo);
        replay = replayed.map(file -> new RunReplay(c, pool, results, file));
    }

    /** Empty if the case turns out to make no search. */
    public static Optional<Result> resultOf(SimulatedCase given, RealTimeLimit signal) throws IOException {
        SimulationOptions options = given.options().simulation();
        if (options.inspects() && options.replayOf().isEmpty())
            throw new UsageError("a hunt has many runs: give --pcap, --file-ops or --stop-at to the replay of one");
        var hunted = new HuntedCase(given.asHunt());
        Case.Body body = c -> {
            try (var pool = new RunPool(c, hunted)) {
                signal.watchWithoutLimit(pool::interrupt);
                new SimulatedHunt(c, pool).run(hunted);
            }
        };
        Result result = SplitCase.runOuter(
                given.repository(),
                given.options(),
                given.host(),
                given.seed(),
                given.folder().getParent(),
                body);
        return hunted.hasEndedWithoutHunt() ? Optional.empty() : Optional.of(result);
    }

    private void run(HuntedCase hunted) {
        // read at once, so that a hunt that ends early does not report them as ignored
        long searchMs = times.searchMs();
        Duration shrinkTime = replay.isEmpty()
                ? times.shrinking()
                : c.options().log().shrinkTime().orElse(Duration.ZERO);
        try {
            step("warm up", () -> c.setUp(() -> warmUp(hunted)));
            if (hunted.hasEndedWithoutHunt()) return;
            if (replay.isPresent()) step("replay the run", () -> replay.get().run(warmUp));
            else if (!isInterrupted) search(searchMs);
            boolean mayPass = replay.isEmpty() && results.hasRunAfterWarmUp() && gap().isEmpty();
            if (isInterrupted && !mayPass && !findings.exist()) throw new SetupError("interrupted");
            if (findings.exist()) step("shrink and replay", () -> examineFindings(shrinkTime));
            results.requireFinished();
        } finally {
            findings.doubtUnconfirmed();
            findings.announceReplays();
            summary.save();
        }
    }

    /** Ctrl-C ends the step, and skips all later ones. */
    private void step(String title, Runnable work) {
        if (isInterrupted) return;
        c.step(title, () -> {
            try {
                work.run();
            } catch (CancellationException _) {
                isInterrupted = true;
            }
        });
    }

    private void warmUp(HuntedCase hunted) {
        boolean isWanted = c.options().keepArtifacts()
                || replay.filter(RunReplay::isOfWarmUp).isPresent();
        warmUp = pool.warmUp(run -> isWanted || results.needsFiles(run));
        if (!hunted.hasEndedWithoutHunt()) results.addWarmUp(warmUp);
    }

    private void search(long wantedMs) {
        if (!foundEnough())
            step("hunt for " + wantedMs / 1000 + " s", () -> {
                replayEarlierFindings();
                long timeMs = Math.min(wantedMs, times.left().toMillis());
                if (!foundEnough()) new RunSearch(c, pool, results, memory).run(timeMs, this::foundEnough);
                if (!findings.exist())
                    results.addFailuresOf(RunPool.await(pool.submit(Order.END, results::needsFiles)));
            });
        summary.print(foundEnough());
        if (!foundEnough()) gap().ifPresent(c::untested);
    }

    /** A retry has the seed of the first attempt, so the saved runs of that one are exact. */
    private void replayEarlierFindings() {
        for (Path attempt : c.options().hunt().earlierAttempts())
            for (Order order : SavedRun.ordersIn(attempt))
                if (order.kind() != Order.Kind.WARM_UP)
                    results.add(RunPool.await(pool.submit(order, results::needsFiles)));
        if (foundEnough()) return;
        long endMs = c.elapsedMs() + times.corpusReplaysMs();
        var replayer = new SeedReplayer(
                c, pool, results, warmUp.report().coverage().totals().nodes());
        new CorpusReplays(c, memory, replayer).run(() -> foundEnough() || c.elapsedMs() > endMs);
    }

    /** A further run would overwrite the files of an inspection. */
    private void examineFindings(Duration shrinkTime) {
        if (c.options().simulation().inspects()) return;
        findings.shrink(times.withinLimit(shrinkTime));
        findings.confirm();
    }

    private Optional<String> gap() {
        return results.coverage
                .passRuleOfSearch(c.options().hunt().faults())
                .gap()
                .or(() -> pool.stalled().map(state -> "interrupted: " + state));
    }

    private boolean foundEnough() {
        return !keepGoing && findings.exist();
    }
}
