package hunt.states;

import crash.cause.CrashFinding;
import crash.record.RecordingFailure;
import crash.report.CrashReport;
import crash.search.CrashSearch;
import crash.search.Recipe;
import hunt.Counterexamples;
import hunt.clusters.Findings;
import hunt.finding.Rate;
import hunt.lifecycle.Attempts;
import hunt.states.StateFindings.Added;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import kit.Case;
import kit.Counterexample;
import kit.Finding;
import kit.verdict.PassRule;

/** The searches, replays and shrinks on one started target. */
final class StateSearch<P> implements AutoCloseable {
    static final String NOT_CONFIRMED = "a failure did not recur in a fresh process";
    private static final int MEASURED_ATTEMPTS = 5;

    final StateTarget<P> target;
    final StateCoverage coverage;

    private final Case c;
    private final StateFindings findings;
    private final WarmWorkers<P> workers;
    private final List<Added<P>> added = new CopyOnWriteArrayList<>();

    StateSearch(Case c, StateTarget<P> target, StateCoverage coverage, StateFindings findings) {
        this.c = c;
        this.target = target;
        this.coverage = coverage;
        this.findings = findings;
        workers = new WarmWorkers<>(target);
        // a check is recorded at once, so that Ctrl-C can give the verdict so far
        coverage.onFirstTest(
                check -> c.check(check, List.<Counterexample>of(), Counterexamples.none(target.promiseOf(check))));
    }

    /** A failed recording is thrown after the step, since a step that throws ends the case. */
    void step(String title, Runnable work) {
        var failure = new AtomicReference<RecordingFailure>();
        c.step(title, () -> {
            try {
                work.run();
            } catch (RecordingFailure e) {
                failure.set(e);
            }
        });
        if (failure.get() != null) throw failure.get();
    }

    /** A search that reports each finding at once. */
    CrashSearch<P> newSearch(long seed) {
        return new CrashSearch<>(workers, seed)
                .excusedBy(new CrashReport(c)::isKnown)
                .onFinding(crash -> added.add(findings.add(crash, target)));
    }

    /** Records the counts of its findings, and the failures that did not recur. */
    void conclude(CrashSearch<P> search) {
        for (Added<P> first : added)
            for (CrashFinding<P> latest : search.findings())
                if (latest.failure().equals(first.crash().failure()))
                    first.group().ifPresent(group -> group.count().accumulateAndGet(latest.states(), Math::max));
        new CrashReport(c).undecided(search.undecided());
    }

    /** Makes one attempt. */
    void replay(Recipe recipe, Attempts attempts) {
        int before = added.size();
        Supplier<List<Finding>> seen =
                () -> added.stream().skip(before).map(Added::finding).toList();
        CrashSearch<P> search = newSearch(c.random().nextLong());
        search.stopWhen(() -> !seen.get().stream().allMatch(Finding::known)).replay(recipe);
        conclude(search);
        var rule = new PassRule("crash states");
        if (search.statistics().checked() > search.statistics().failed()) rule.decided();
        search.undecided().forEach(_ -> rule.undecided(NOT_CONFIRMED));
        coverage.refusal().ifPresent(rule::lacksEvidence);
        if (seen.get().isEmpty()) rule.gap().ifPresent(attempts::refuse);
        attempts.add(seen.get(), rule.gap().isEmpty());
    }

    /** Shrinks each new finding that no ledger excuses, and prints its case. */
    void shrink(Duration total, Duration mostForEach) {
        List<Added<P>> fresh = added.stream()
                .filter(it -> it.group().isPresent() && !it.finding().known())
                .toList();
        workers.stopConfirming();
        for (Added<P> each : fresh) {
            Findings.Group group = each.group().orElseThrow();
            Duration budget = Collections.min(List.of(total.dividedBy(fresh.size()), mostForEach));
            if (budget.isPositive()) step("shrink " + group.title(), () -> shrink(group, each.crash(), budget));
            else findings.finish(group, each.crash(), Rate.UNKNOWN, target);
        }
    }

    /** Leaves a third of the time for measuring the rate. */
    private void shrink(Findings.Group group, CrashFinding<P> first, Duration budget) {
        CrashFinding<P> shrunk = new CrashSearch<>(workers, c.seed())
                .shrink(first, budget.multipliedBy(2).dividedBy(3));
        long endMs = c.elapsedMs() + budget.dividedBy(3).toMillis();
        Rate rate = Rate.UNKNOWN;
        while (rate.attempts() < MEASURED_ATTEMPTS && c.elapsedMs() < endMs) {
            if (recurs(shrunk, endMs)) rate = rate.plus(1, 1);
            else if (c.elapsedMs() < endMs) rate = rate.plus(0, 1);
        }
        findings.finish(group, shrunk, rate, target);
    }

    private boolean recurs(CrashFinding<P> finding, long endMs) {
        var search = new CrashSearch<>(workers, c.random().nextLong());
        BooleanSupplier found =
                () -> search.findings().stream().anyMatch(it -> it.cause().equals(finding.cause()));
        search.stopWhen(() -> found.getAsBoolean() || c.elapsedMs() > endMs).replay(Recipe.of(finding.state()));
        return found.getAsBoolean();
    }

    @Override
    public void close() {
        workers.close();
    }
}
