package hunt.states;

import com.fasterxml.jackson.databind.node.ObjectNode;
import crash.search.CrashSearch;
import crash.state.Plan;
import driver.FaultModel;
import hunt.Target;
import hunt.clusters.Findings;
import hunt.lifecycle.Attempts;
import hunt.lifecycle.Backend;
import hunt.lifecycle.HuntState;
import hunt.shrinking.Trials;
import hunt.steps.Repertoire;
import hunt.steps.Script;
import hunt.steps.StateScript;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Case;
import kit.Skipped;
import kit.UsageError;
import kit.os.OperatingSystem;
import kit.text.Json;
import kit.verdict.PassRule;
import search.Choices;

/** Checks the crash states of a library's recorded workloads, before its live rounds. */
public final class CrashStateBackend implements Backend {
    /** A phase that lacks evidence when its time is over goes on up to this number of recordings. */
    private static final int OVERTIME_RECORDINGS = 40;
    /** Each thread has up to three processes. */
    private static final int MIB_PER_THREAD = 1024;

    private static final Duration SHRINK_TIME = Duration.ofSeconds(30);
    private static final Duration SHRINK_TIME_OF_ONE = Duration.ofSeconds(10);

    private final Case c;
    private final StateTargets targets;
    private final HuntState hunt;
    private volatile Optional<Running<?>> running = Optional.empty();
    private volatile Optional<Ended> ended = Optional.empty();
    private volatile boolean interrupted;

    /** The results, without the recordings that a search holds. */
    private record Ended(StateFigures figures, Optional<String> gap) {}

    public CrashStateBackend(HuntState hunt, Target.Factory factory) {
        this.hunt = hunt;
        c = hunt.c;
        targets = new StateTargets(c, factory, new StateFindings(c, hunt.findings, hunt.cases));
        hunt.timeOutsideRoundsMs = this::huntedMs;
    }

    @Override
    public boolean takes(Script script) {
        return StateScript.matches(script);
    }

    @Override
    public void repeat(Script script, Attempts attempts) {
        new StateReplays(c, targets).repeat(script, attempts);
    }

    /** A finding is shrunk by its operations while its target runs, since that needs the recordings. */
    @Override
    public Optional<Trials> trialsOf(Findings.Group finding) {
        return Optional.empty();
    }

    private List<String> faults() {
        return c.options().hunt().faults();
    }

    public boolean isWanted() {
        if (!targets.exist() && !Collections.disjoint(faults(), Repertoire.PHASES))
            throw new UsageError("--faults names a phase, but only the hunt of a storage library has phases");
        var setup = new StateTarget.Setup(c.options().hunt().choices(), faults(), new StateCoverage());
        return targets.exist()
                && Repertoire.includesPhase(faults(), Repertoire.CRASH_STATES)
                && (isAlone() || !setup.kinds(FaultModel.STANDARD).isEmpty());
    }

    /** Whether no live crashes follow. */
    public boolean isAlone() {
        return interrupted || !Repertoire.includesPhase(faults(), Repertoire.LIVE_CRASHES);
    }

    @Override
    public void search(long limitMs) {
        hunt.showing(this::headline, () -> searchAndShrink(limitMs));
    }

    private void searchAndShrink(long limitMs) {
        Optional<Duration> shrinkTime = c.options().log().shrinkTime();
        try {
            targets.record(c.options().hunt().choices(), faults(), search -> {
                requireCrashes(search.target);
                search.step(
                        "check crash states for " + limitMs / 1000 + " s", () -> new Running<>(search).run(limitMs));
                if (interrupted) return;
                Duration reserved =
                        Duration.ofMillis(isAlone() || hunt.foundEnough() ? 0 : hunt.times.phaseMs(true, huntedMs()));
                Duration total = hunt.times
                        .withinLimit(shrinkTime.orElse(SHRINK_TIME).plus(reserved))
                        .minus(reserved);
                search.shrink(total, shrinkTime.orElse(SHRINK_TIME_OF_ONE));
            });
        } catch (Skipped e) {
            String reason = "no " + (ended.isPresent() ? "further " : "") + "crash states: " + e.getMessage();
            if (faults().contains(Repertoire.CRASH_STATES)) throw new Skipped(reason);
            ended = ended.map(it -> new Ended(it.figures, Optional.empty()));
            c.announce(reason);
        }
    }

    private void requireCrashes(StateTarget<?> target) {
        Stream<Map<String, String>> settings =
                Stream.of(c.options().hunt().choices(), Choices.of(c).chosen());
        if (settings.allMatch(some -> target.kinds(new Plan(some, List.of())).isEmpty()))
            throw new Skipped("the fault model and --faults leave no kill, power-loss or torn-write");
    }

    /** Stops the search after Ctrl-C. */
    public void interrupted() {
        interrupted = running.isPresent();
    }

    private long huntedMs() {
        return running.map(Running::huntedMs)
                .or(() -> ended.map(it -> it.figures.huntedMs()))
                .orElse(0L);
    }

    /** The progress while it searches. */
    private Optional<String> headline() {
        return running.map(it -> StateFigures.headline(it.huntedMs(), it.search.statistics()));
    }

    private Optional<Ended> soFar() {
        return running.map(Running::results).or(() -> ended);
    }

    @Override
    public void addTo(PassRule rule) {
        soFar().ifPresent(results -> {
            if (isAlone()) rule.decided(); // live rounds need their own
            results.figures.faults().keySet().forEach(rule::faultHit);
            results.gap.ifPresent(rule::lacksEvidence);
        });
    }

    /** Adds its figures to those of the live rounds, and puts its summary before theirs. */
    @Override
    public void addTo(ObjectNode json) {
        soFar().map(Ended::figures).ifPresent(figures -> {
            ObjectNode summary = Json.MAPPER.valueToTree(figures.summary());
            if (hunt.coverage.rounds() > 0) summary.setAll((ObjectNode) json.get("summary"));
            json.set("summary", summary);
            json.set("crashStates", Json.MAPPER.valueToTree(figures));
            json.put("huntedMs", json.path("huntedMs").asLong() + figures.huntedMs());
        });
    }

    private final class Running<P> {
        private final StateSearch<P> owner;
        private final CrashSearch<P> search;
        private final long startMs = c.elapsedMs();
        private final long startCpuMs;

        Running(StateSearch<P> owner) {
            this.owner = owner;
            search = owner.newSearch(c.seed()).shareTimeBy(System::nanoTime);
            startCpuMs = owner.coverage.cpuMs();
        }

        void run(long limitMs) {
            long fitting = OperatingSystem.here().availableMib() / MIB_PER_THREAD;
            search.threads(Math.clamp(fitting, 1, Runtime.getRuntime().availableProcessors()));
            search.stopWhen(() -> interrupted || hunt.foundEnough() || (huntedMs() >= limitMs && !needsOvertime()));
            running = Optional.of(this);
            try {
                search.run();
            } finally {
                ended = Optional.of(results());
                running = Optional.empty();
                owner.conclude(search);
            }
        }

        long huntedMs() {
            return c.elapsedMs() - startMs;
        }

        private boolean needsOvertime() {
            boolean lacksFault = isAlone() && !owner.coverage.faults().keySet().containsAll(Repertoire.named(faults()));
            return (lacksFault || missingEvidence().isPresent())
                    && search.statistics().recordings() < OVERTIME_RECORDINGS;
        }

        private Optional<String> missingEvidence() {
            String check = owner.target.essentialCheck();
            return owner.coverage
                    .refusal()
                    .or(() -> Optional.of("no crash state tested " + check)
                            .filter(_ -> !owner.coverage.checks().containsKey(check)));
        }

        Ended results() {
            StateCoverage covered = owner.coverage;
            var figures = new StateFigures(
                    huntedMs(),
                    covered.cpuMs() - startCpuMs,
                    search.statistics(),
                    covered.operations(),
                    covered.checks(),
                    covered.faults(),
                    covered.settings());
            boolean undecided = !search.undecided().isEmpty();
            return new Ended(figures, undecided ? Optional.of(StateSearch.NOT_CONFIRMED) : missingEvidence());
        }
    }
}
