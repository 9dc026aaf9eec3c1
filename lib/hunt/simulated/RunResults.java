package hunt.simulated;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.corpus.Explored;
import hunt.coverage.Coverage;
import hunt.lifecycle.HuntState;
import hunt.runs.Run;
import hunt.runs.RunReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import kit.Finding;
import kit.SetupError;
import kit.Verdict;
import probe.FunctionCoverage;

/** Adds up the runs of a hunt, and decides whose files stay. */
final class RunResults {
    /** Further undecided or unfinished runs are only counted, or they would fill the disk. */
    private static final int MAX_KEPT_GAPS = 5;

    final SavedRuns savedRuns;
    private final HuntState hunt;
    private final Coverage coverage;
    private final Case c;
    private final RunPool pool;
    private final List<String> unfinished = new ArrayList<>();
    private final Set<String> reachedFunctions = new HashSet<>();
    private final Set<String> absentFeatures = new TreeSet<>();
    private final AtomicInteger gaps = new AtomicInteger();
    private FunctionCoverage functions = RunReport.NO_FUNCTIONS;
    private int runs;
    private long virtualNanos;

    RunResults(HuntState hunt, RunPool pool) {
        this.hunt = hunt;
        this.pool = pool;
        c = hunt.c;
        coverage = hunt.coverage;
        savedRuns = new SavedRuns(hunt, pool);
    }

    boolean needsFiles(Run run) {
        return savedRuns.isNews(run)
                || savedRuns.syncCauses.suspects(run)
                || (run.gap().isPresent() && gaps.get() < MAX_KEPT_GAPS);
    }

    /** A warm-up that did not finish ends the case with its own verdict. */
    void addWarmUp(Run run) {
        functions = run.report().functions();
        Optional<RunReport.Problem> problem = run.report().problem();
        if (problem.isEmpty()) {
            add(run);
            return;
        }
        savedRuns.add(run);
        if (problem.get().verdict() != Verdict.SKIP && !run.hasFailed())
            c.announce("the warm-up did not finish; replay: " + savedRuns.replayCommand(run));
        throw problem.get().asException();
    }

    void add(Run run) {
        addFailuresOf(run);
        runs++;
        virtualNanos += run.endedNanos() - run.beganNanos();
        coverage.merge(run.name(), run.report().coverage());
        reachedFunctions.addAll(run.report().learnt().features(Explored.FUNCTIONS));
    }

    /** Takes its checks and its lack of a verdict, but not its coverage. Returns its findings with their causes. */
    List<Finding> addFailuresOf(Run run) {
        c.trail()
                .note(run.name() + ": trace " + run.trace() + ", "
                        + Coverage.counts(run.report().coverage().faults()));
        absentFeatures.addAll(run.absentFeatures());
        List<SavedRuns.Added> added = savedRuns.add(run);
        added.forEach(it -> reportOrDiscard(it.run(), it.isNews()));
        return added.stream().flatMap(it -> it.run().findings().stream()).toList();
    }

    private void reportOrDiscard(Run run, boolean isNews) {
        if (isNews && run.log().endedWithSlowedLink())
            c.announce(run.name() + ": two nodes kept answering each other, so their link was slowed. If that was no"
                    + " livelock, --time-scale extends the deadlines"
                    + " (docs/reference/simulated-runs.md#runs)");
        run.report().problem().ifPresent(problem -> unfinished.add(run.name() + ": " + problem.reason()));
        if (run.gap().isPresent() && gaps.getAndIncrement() < MAX_KEPT_GAPS)
            c.announce(run.name() + (run.report().problem().isPresent() ? " did not finish: " : " is undecided: ")
                    + run.gap().get() + "\n    replay: " + savedRuns.replayCommand(run));
        else if (!isNews && !run.hasPassed()) pool.discard(run);
    }

    /** Ends the case as ERROR if a run did not finish, unless it has failed anyway. */
    void requireFinished() {
        if (!unfinished.isEmpty() && !hunt.hasFailed())
            throw new SetupError(
                    Coverage.counted(unfinished.size(), "run") + " did not finish; " + unfinished.getFirst());
    }

    /** The warm-up alone is no search: the first runs may all have stalled. */
    boolean hasRunAfterWarmUp() {
        return runs > 1;
    }

    String headline() {
        return coverage.headline() + ", " + Coverage.counted(runs, "run");
    }

    FunctionCoverage functions() {
        return functions.withReached(reachedFunctions);
    }

    /** Adds to the content of {@code hunt.json}. */
    void addTo(ObjectNode json) {
        Duration virtual = Duration.ofNanos(virtualNanos);
        json.putObject("simulation")
                .put("simulations", pool.size())
                .put("runs", runs)
                .put("unfinished", unfinished.size())
                .put("faults", coverage.faultsThatHit())
                .put("virtualMs", virtual.toMillis());
        String line = Coverage.counted(runs, "run") + " on " + Coverage.counted(pool.size(), "core") + ", "
                + virtual.toSeconds() + " virtual s in " + json.path("cpuMs").asLong() / 1000 + " s of CPU time";
        ((ObjectNode) json.get("summary")).put("simulated", line);
        if (!absentFeatures.isEmpty())
            ((ObjectNode) json.get("summary")).put("not simulated", String.join(", ", absentFeatures));
    }
}
