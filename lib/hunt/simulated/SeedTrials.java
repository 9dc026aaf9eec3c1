package hunt.simulated;

import hunt.clusters.ReplayedFaults;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.runs.Order;
import hunt.runs.Run;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import kit.Case;

/** Runs the same steps under many seeds, and collects the evidence that their passes need. */
final class SeedTrials {
    /** A run that is undecided, or ended by a bug of the ledger, does not count. So many times the seeds may run. */
    private static final int RUNS_PER_PASS = 2;

    private final Case c;
    private final RunPool pool;
    private final RunResults results;
    private final Order order;
    private final Coverage coverage = new Coverage(new Pace());
    private final Optional<ReplayedFaults> faults;
    private Optional<String> refusal = Optional.empty();
    private Optional<String> lastGap = Optional.empty();
    private int begun;
    private int ended;
    private int passed;
    private boolean isDecided;

    SeedTrials(Case c, RunPool pool, RunResults results, Order order) {
        this.c = c;
        this.pool = pool;
        this.results = results;
        this.order = order;
        faults = Optional.of(order)
                .filter(it -> it.kind() == Order.Kind.SCRIPT)
                .map(it -> new ReplayedFaults(it.script()));
    }

    /** Returns whether the predicate has held for a run, which ends the trials. */
    boolean run(int wantedPasses, Predicate<Run> decides, BooleanSupplier isOver) {
        pool.runAll(() -> nextOrder(wantedPasses, isOver), it -> counts(it) && results.needsFiles(it), run -> {
            add(run);
            c.progress(passed + " of " + wantedPasses + " seeds passed");
            isDecided |= decides.test(run);
            return !isDecided && !run.hasFailed() && run.report().problem().isEmpty();
        });
        return isDecided;
    }

    private Optional<Order> nextOrder(int wantedPasses, BooleanSupplier isOver) {
        boolean isEnough = passed + begun - ended >= wantedPasses || begun >= RUNS_PER_PASS * wantedPasses;
        if (isEnough || (begun > 0 && isOver.getAsBoolean())) return Optional.empty();
        begun++;
        return Optional.of(order.withSeed(c.random().nextLong()));
    }

    /** Steps that do not fit the cluster, and a lack of evidence, concern only these trials. */
    private static boolean counts(Run run) {
        return !run.findings().isEmpty() || run.isUnfinished() || run.hasPassed();
    }

    private void add(Run run) {
        ended++;
        if (counts(run)) results.addFailuresOf(run);
        if (run.gap().isPresent()) lastGap = run.gap();
        if (run.report().problem().isPresent()) refusal = run.gap();
        if (!run.hasPassed()) return;
        passed++;
        coverage.merge(run.name(), run.report().coverage());
        faults.ifPresent(it -> it.merge(run.report().hits()));
    }

    int ended() {
        return ended;
    }

    int passed() {
        return passed;
    }

    /** The reason for which the trials do not show that a bug is gone. */
    Optional<String> gap(int wantedPasses) {
        if (refusal.isPresent()) return refusal;
        if (passed >= wantedPasses) return faults.flatMap(it -> it.gap(coverage));
        String cause = lastGap.orElse(passed < ended ? "another finding came first" : "the time was over");
        return Optional.of("only " + passed + " of " + wantedPasses + " seeds passed: " + cause);
    }
}
