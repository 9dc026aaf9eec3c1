package search;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import kit.AssertionCheck;
import kit.Case;
import kit.CheckFailed;
import kit.FailureKind;
import kit.Result;
import kit.SetupError;
import kit.Skipped;
import kit.UsageError;
import kit.Verdict;
import kit.verdict.PassRule;

/** Runs trials. The schedule of one that fails is shrunk on further clusters, and stored for {@code --schedule}. */
public final class Search {
    private final Case c;
    private final ScheduleRules rules;
    private final Duration maxShrinkTime;
    private final Duration allowedShrinkTime;
    private final PassRule rule = new PassRule("runs");
    private final Set<String> otherFailures = new HashSet<>();
    private int candidates;

    /** Starts a cluster, applies the trial's schedule and checks the outcome. */
    @FunctionalInterface
    public interface Body {
        void run(Trial trial) throws Exception;
    }

    public Search(Case c, ScheduleRules rules, Duration maxShrinkTime) {
        this.c = c;
        this.rules = rules;
        this.maxShrinkTime = maxShrinkTime;
        // read at once, so that a search without a failure does not report the option as ignored
        allowedShrinkTime = c.options().log().schedule().isPresent()
                ? Duration.ZERO
                : Duration.ofMinutes(c.options().log().shrinkMinutes());
    }

    /** Runs a trial as a step of the case. Returns whether it passed. */
    public boolean run(String title, Trial trial, Body body) {
        List<String> before = c.unexpected();
        Set<String> failed = new TreeSet<>();
        RuntimeException stopped = null;
        try {
            c.step(title, () -> AssertionCheck.asCheck(c, () -> body.run(trial)));
        } catch (CheckFailed | SetupError e) {
            if (Thread.currentThread().isInterrupted()) throw e;
            if (e instanceof SetupError error)
                error.failedCheck().map(this::checkId).ifPresent(failed::add);
            stopped = e;
        } catch (Skipped | UsageError e) {
            throw e;
        } catch (RuntimeException e) {
            trial.schedule().store(c, trial.observedMs());
            throw e;
        }
        failed.addAll(c.unexpected());
        before.forEach(failed::remove);
        if (!failed.isEmpty()) shrink(trial, failed, body);
        else if (stopped != null) trial.schedule().store(c, trial.observedMs());
        if (stopped != null) throw stopped;
        if (failed.isEmpty()) report(trial);
        return failed.isEmpty();
    }

    private void report(Trial trial) {
        List<ScheduleStep> remaining =
                trial.remainingSteps().stream().filter(step -> !step.isWait()).toList();
        if (trial.observedMs().isEmpty() && !remaining.isEmpty())
            rule.undecided(trial.name() + " took no step of its schedule");
        else rule.decided();
        if (c.options().log().schedule().isPresent() && !remaining.isEmpty())
            rule.requireFault("the replayed step '" + remaining.getFirst() + "'");
    }

    /** Ends a search without a failure. The case is INCONCLUSIVE unless the {@link PassRule} is met. */
    public void conclude() {
        rule.gap().ifPresent(c::untested);
    }

    private String checkId(String check) {
        return c.header().id() + "/" + check;
    }

    /** @param failed checks, one of which a smaller schedule must fail, too */
    private void shrink(Trial trial, Set<String> failed, Body body) {
        FaultSchedule failing = trial.schedule();
        Path file = failing.store(c, trial.observedMs());
        c.note("failed: " + failed + "; again by --schedule " + file);
        if (allowedShrinkTime.isZero()) return;
        Duration halfOfTheRest =
                c.options().limit(c.header()).minusMillis(c.elapsedMs()).dividedBy(2);
        long deadline = System.nanoTime()
                + Collections.min(List.of(allowedShrinkTime, maxShrinkTime, halfOfTheRest))
                        .toNanos();
        c.step("a smaller schedule that fails", () -> {
            var shrinker =
                    new Shrinker(rules, smaller -> fails(smaller, failed, body), () -> System.nanoTime() > deadline);
            FaultSchedule smallest = shrinker.shrink(failing);
            c.note("the smallest that fails, of " + candidates + " tried: " + smallest);
            c.note("again: " + c.again("--schedule", file.toString()));
        });
    }

    private boolean fails(FaultSchedule smaller, Set<String> failed, Body body) {
        var trial = new Trial("smaller" + ++candidates, smaller);
        Map<String, String> blamed = new HashMap<>();
        List<String> checks = c.rehearse(() -> {
            try {
                AssertionCheck.asCheck(c, () -> body.run(trial));
            } catch (SetupError e) {
                e.failedCheck().map(this::checkId).ifPresent(check -> blamed.put(check, e.messageWithoutLog()));
                throw e;
            }
        });
        reportOthers(trial, failed, blamed);
        if (Collections.disjoint(checks, failed) && Collections.disjoint(blamed.keySet(), failed)) return false;
        smaller.store(c, trial.observedMs());
        return true;
    }

    /** A smaller schedule may meet another bug. Each is announced once, and wrong data fails its check. */
    private void reportOthers(Trial trial, Set<String> failed, Map<String, String> blamed) {
        for (Result.CheckResult check : RehearsedFailures.of(c, Verdict.FAIL)) {
            Result.Failure failure = RehearsedFailures.worst(check);
            if (failed.contains(check.id())) continue;
            announceOnce(trial, check.id(), failure.got());
            if (failure.kind() == FailureKind.SAFETY && !c.unexpected().contains(check.id()))
                RehearsedFailures.report(c, check, " in the run " + trial.name());
        }
        blamed.forEach((check, got) -> {
            if (!failed.contains(check)) announceOnce(trial, check, got);
        });
    }

    private void announceOnce(Trial trial, String check, String got) {
        if (!otherFailures.add(check)) return;
        Path file = c.workspace().file("schedule-" + trial.name() + ".json");
        trial.schedule().write(file, trial.observedMs());
        c.announce("a smaller schedule fails " + check + ": " + got);
        c.announce("replay: " + c.again("--schedule", c.repository().shown(file).toString()));
    }
}
