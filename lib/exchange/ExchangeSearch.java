package exchange;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import kit.AssertionCheck;
import kit.Case;
import kit.Evidence;
import kit.Inconclusive;
import kit.Observation;
import kit.Result;
import kit.SetupError;
import kit.Together;
import kit.Verdict;
import kit.cli.FailureText;
import org.apache.commons.lang3.StringUtils;
import search.Attempt;
import search.Choices;
import search.PointSearch;
import search.RehearsedFailures;

/**
 * Runs a scenario once and records its exchanges. Then repeats it with each {@link ExchangeFault} at each of them, until
 * one of its checks fails (docs/reference/exchanges.md).
 */
public final class ExchangeSearch {
    private static final int EXCHANGES_SHOWN = 30;

    private final Case c;
    private final Exchanges exchanges;
    private final PointSearch<FaultPoint> points;
    private final Set<FaultPoint> hits = new HashSet<>();
    private final Set<String> outwaited = new TreeSet<>();
    private final ChangingLabels changingLabels = new ChangingLabels();
    private Set<ExchangeFault> faults = EnumSet.allOf(ExchangeFault.class);
    private boolean faultsAreNamed;
    private int runs;

    /** Starts the service, calls {@link ExchangeTrial#during}, and checks the invariant. What it opens ends with each run. */
    @FunctionalInterface
    public interface Scenario {
        void run(ExchangeTrial trial) throws Exception;
    }

    private record Violation(FaultPoint point, ExchangeTrial trial, List<Result.CheckResult> checks) {
        @Override
        public String toString() {
            return checks.stream().map(FailureText::folded).collect(Collectors.joining("; "));
        }
    }

    private ExchangeSearch(Case c) {
        this.c = c;
        exchanges = Exchanges.of(c);
        points = new PointSearch<>(c, "exchange", point -> Choices.word(point.fault()));
    }

    /** To be called before the services start. */
    public static ExchangeSearch of(Case c) {
        return new ExchangeSearch(c);
    }

    /** Tries only these faults. Each of them must hit. */
    public ExchangeSearch faults(ExchangeFault first, ExchangeFault... more) {
        faults = EnumSet.of(first, more);
        faultsAreNamed = true;
        return this;
    }

    /** As {@link Exchanges#lateBy}. */
    public ExchangeSearch lateBy(Duration limit) {
        exchanges.lateBy(limit);
        return this;
    }

    /** Searches for up to {@code --minutes}, or replays the fault of {@code --moment}. */
    public void run(Scenario scenario) {
        List<FaultPoint> replayed =
                points.replayed().stream().map(FaultPoint::parse).toList();
        List<Exchange> recorded = new ArrayList<>();
        c.step("run the scenario without a fault", () -> recorded.addAll(recordSteadyState(scenario)));
        if (recorded.isEmpty()) return;
        if (replayed.isEmpty()) c.step("try each fault at each exchange", () -> search(recorded, scenario));
        else c.step("replay " + StringUtils.join(replayed, ", "), () -> replay(replayed, scenario));
    }

    /** The first run may open a connection that all later runs find open. */
    private List<Exchange> recordSteadyState(Scenario scenario) throws Exception {
        List<Exchange> first = record(scenario);
        return !first.isEmpty() && exchanges.hasKeptConnection() ? record(scenario) : first;
    }

    /** Returns no exchanges if a check fails even without a fault. */
    private List<Exchange> record(Scenario scenario) throws Exception {
        var trial = new ExchangeTrial(c, exchanges, "run" + ++runs, Optional.empty());
        var observed = new AtomicReference<Observation>();
        c.scoped(() -> observed.set(observe(scenario, trial)));
        Observation seen = observed.get();
        if (!seen.violations().isEmpty()) return List.of();
        if (!seen.gaps().isEmpty()) throw new Inconclusive(seen.gaps().getFirst());
        if (trial.recorded().isEmpty() || !seen.checked())
            throw new SetupError("a scenario must call trial.during(…), and check something");
        if (trial.failedEachAttempt()) throw new Inconclusive("no request was acknowledged, even without a fault");
        return trial.recorded()
                .filter(all -> !all.isEmpty())
                .orElseThrow(() -> new Inconclusive(
                        "the scenario had no exchange: start the service after ExchangeSearch.of(c), and give"
                                + " it each dependency by n.to(…)"));
    }

    private Observation observe(Scenario scenario, ExchangeTrial trial) {
        exchanges.startRun();
        return c.observe(() -> AssertionCheck.asCheck(c, () -> scenario.run(trial)));
    }

    private void replay(List<FaultPoint> replayed, Scenario scenario) {
        for (FaultPoint point : replayed)
            points.replay(point, () -> tryOnce(point, scenario)).ifPresent(this::report);
        if (c.unexpected().isEmpty()) points.conclude();
    }

    private void search(List<Exchange> recorded, Scenario scenario) {
        changingLabels.recorded(recorded);
        Map<String, Long> counts = recorded.stream()
                .collect(Collectors.groupingBy(Exchange::key, LinkedHashMap::new, Collectors.counting()));
        Set<String> sentEarlier = recorded.stream()
                .filter(Exchange::wasSentEarlier)
                .map(Exchange::key)
                .collect(Collectors.toSet());
        for (ExchangeFault fault : faults) {
            if (faultsAreNamed) points.requireFault(Choices.word(fault));
            counts.forEach((key, count) -> {
                if (fault.deliversRequest() || !sentEarlier.contains(key)) addPoints(fault, key, count);
            });
        }
        Optional<Violation> found =
                points.firstFailure(point -> points.explore(point, () -> tryPoint(point, scenario)));
        c.announce("%d exchanges, %d distinct; %d of %d faults tried, %d hit"
                .formatted(recorded.size(), counts.size(), points.tried(), points.size(), hits.size()));
        found.ifPresentOrElse(this::report, () -> reportGaps(counts.keySet()));
    }

    /** A delay takes seconds, so it is tried at the first occurrence only. */
    private void addPoints(ExchangeFault fault, String key, long occurrences) {
        points.add(
                fault == ExchangeFault.ANSWER_LATE ? 1 : occurrences,
                fault.ordinal(),
                nth -> List.of(new FaultPoint(fault, key, (int) nth)));
    }

    private void reportGaps(Set<String> keys) {
        Set<String> tested = hits.stream().map(FaultPoint::key).collect(Collectors.toSet());
        List<String> untested =
                keys.stream().filter(key -> !tested.contains(key)).toList();
        if (!untested.isEmpty()) c.announce("never hit: " + String.join(", ", untested));
        if (!outwaited.isEmpty())
            c.announce("no time-out within " + exchanges.longestDelay().toMillis() + " ms, which lateBy() raises: "
                    + String.join(", ", outwaited));
        points.requireEachEvent();
        points.conclude();
        untested.forEach(key -> changingLabels.gap(key).ifPresent(c::untested));
    }

    /** A run may miss because it had to reopen a connection that the previous fault broke. The next one has it. */
    private Attempt<Violation> tryPoint(FaultPoint point, Scenario scenario) {
        Attempt<Violation> attempt = tryOnce(point, scenario);
        boolean mayHitNext =
                exchanges.hasKeptConnection() || changingLabels.gap(point.key()).isPresent();
        return attempt instanceof Attempt.Missed<Violation> && mayHitNext ? tryOnce(point, scenario) : attempt;
    }

    private Attempt<Violation> tryOnce(FaultPoint point, Scenario scenario) {
        var trial = new ExchangeTrial(c, exchanges, "run" + ++runs, Optional.of(point));
        c.trail().note(trial.name() + ": " + point);
        Observation seen = rehearse(scenario, trial);
        if (trial.effect().isPresent()) hits.add(point);
        else trial.recorded().ifPresent(ofRun -> changingLabels.missed(point.key(), ofRun));
        if (trial.outwaitedDelay()) outwaited.add(point.key());
        // a failure that the ledger lists does not end the search
        RehearsedFailures.of(c, Verdict.XFAIL).forEach(check -> RehearsedFailures.report(c, check, causeIn(trial)));
        List<Result.CheckResult> failed = RehearsedFailures.of(c, Verdict.FAIL);
        if (!failed.isEmpty()) {
            boolean certain =
                    c.lastRehearsal().violatedSafety() || !points.replayed().isEmpty();
            return new Attempt.Failed<>(new Violation(point, trial, failed), certain);
        }
        List<String> gaps = new ArrayList<>(seen.gaps());
        gaps.addAll(c.lastRehearsal().untested());
        if (!seen.checked()) gaps.add("the scenario checked nothing");
        if (trial.recorded().isEmpty()) gaps.add("the scenario ended before trial.during(…)");
        return Attempt.withoutFailure(gaps, trial.miss());
    }

    /** A rehearsal would swallow an error of the scenario itself. */
    private Observation rehearse(Scenario scenario, ExchangeTrial trial) {
        var run = new FutureTask<>(() -> observe(scenario, trial));
        c.rehearse(() -> {
            c.context().bind(Evidence.WritesOptional.class, new Evidence.WritesOptional());
            c.context().bind(Exchanges.class, exchanges);
            run.run();
        });
        trial.end();
        return Together.result(run);
    }

    private static String causeIn(ExchangeTrial trial) {
        return trial.effect()
                .map(effect -> " when " + effect)
                .orElse(" in " + trial.name() + ", before any fault: do the runs share state?");
    }

    /** Fails the scenario's own checks, with the fault that broke them. */
    private void report(Violation violation) {
        String cause = causeIn(violation.trial);
        List<Exchange> all = violation.trial.recorded().orElse(List.of());
        c.note("the exchanges of that run:"
                + all.stream().limit(EXCHANGES_SHOWN).map(it -> "\n    " + it).collect(Collectors.joining())
                + (all.size() > EXCHANGES_SHOWN ? "\n    and more, in case.log" : ""));
        violation.checks.forEach(
                check -> c.announce(RehearsedFailures.worst(check).got() + cause));
        if (points.replayed().isEmpty()) c.announce("replay: " + points.store(violation.point));
        violation.checks.forEach(check -> RehearsedFailures.report(c, check, cause));
    }
}
