package search;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import kit.Case;
import kit.CheckFailed;
import kit.SetupError;

/** Runs trials. The schedule of one that fails is shrunk on further clusters, and stored for {@code --schedule}. */
public final class Search {
    private final Case c;
    private final ScheduleRules rules;
    private final Duration maxShrinkTime;
    private int candidates;

    /** Starts a cluster, applies the trial's schedule and checks the outcome. */
    @FunctionalInterface
    public interface Body {
        void run(Trial trial) throws Exception;
    }

    public Search(Case c, ScheduleRules rules) {
        this(c, rules, c.options().limit(c.header()));
    }

    public Search(Case c, ScheduleRules rules, Duration maxShrinkTime) {
        this.c = c;
        this.rules = rules;
        this.maxShrinkTime = maxShrinkTime;
    }

    /** Runs a trial as a step of the case. Returns whether it passed. */
    public boolean run(String title, Trial trial, Body body) {
        List<String> before = c.unexpected();
        Set<String> failed = new TreeSet<>();
        RuntimeException stopped = null;
        try {
            c.step(title, () -> body.run(trial));
        } catch (CheckFailed | SetupError e) {
            if (Thread.currentThread().isInterrupted()) throw e;
            if (e instanceof SetupError error)
                error.failedCheck().map(this::checkId).ifPresent(failed::add);
            stopped = e;
        }
        failed.addAll(c.unexpected());
        before.forEach(failed::remove);
        if (!failed.isEmpty() && trial.schedule().isPresent()) shrink(trial, failed, body);
        else if (stopped != null) trial.schedule().ifPresent(undecided -> undecided.store(c, trial.observedMs()));
        if (stopped != null) throw stopped;
        return failed.isEmpty();
    }

    private String checkId(String check) {
        return c.header().id() + "/" + check;
    }

    /** @param failed checks, one of which a smaller schedule must fail, too */
    private void shrink(Trial trial, Set<String> failed, Body body) {
        FaultSchedule failing = trial.schedule().orElseThrow();
        Path file = failing.store(c, trial.observedMs());
        c.note("failed: " + failed + "; again by --schedule " + file);
        if (c.options().log().schedule().isPresent() || c.options().log().shrinkMinutes() == 0) return;
        Duration halfOfTheRest =
                c.options().limit(c.header()).minusMillis(c.elapsedMs()).dividedBy(2);
        Duration allowed = Duration.ofMinutes(c.options().log().shrinkMinutes());
        long deadline = System.nanoTime()
                + Collections.min(List.of(allowed, maxShrinkTime, halfOfTheRest))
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
        Set<String> blamed = new HashSet<>();
        List<String> checks = c.rehearse(() -> {
            try {
                body.run(trial);
            } catch (SetupError e) {
                e.failedCheck().map(this::checkId).ifPresent(blamed::add);
                throw e;
            }
        });
        if (Collections.disjoint(checks, failed) && Collections.disjoint(blamed, failed)) return false;
        smaller.store(c, trial.observedMs());
        return true;
    }
}
