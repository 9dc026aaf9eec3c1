package hunt.simulated.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import hunt.clusters.Findings;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.finding.Rate;
import hunt.finding.Recurrence;
import hunt.lifecycle.Attempts;
import hunt.lifecycle.Backend;
import hunt.lifecycle.GivenSteps;
import hunt.lifecycle.HuntState;
import hunt.shrinking.Trials;
import hunt.simulated.command.SeedRunner.Job;
import hunt.steps.Script;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import kit.Case;
import kit.SetupError;
import kit.UsageError;
import kit.verdict.PassRule;
import simulation.kernel.Ending;
import simulation.threads.ThreadPlan;

/** Runs the programs of a command under drawn seeds. A run has holds in place of steps, so this shrinks them itself. */
final class CommandBackend implements Backend {
    /** Without a given budget, a search ends once the rate of each failure is roughly known. */
    private static final int FAILURES_FOR_A_RATE = 20;

    static final String NO_TEST = "the command runs no test, or skips all; check its filter and its folder";

    private final HuntState hunt;
    private final Case c;
    private final SeedRunner runner;
    private final CommandFindings findings;
    private final List<Tally> tallies;
    private final List<String> gaps = new CopyOnWriteArrayList<>();
    private final AtomicInteger runs = new AtomicInteger();
    private final AtomicLong holds = new AtomicLong();
    private final long startMs;
    private volatile long endMs = Long.MAX_VALUE;
    private long nextSeed;
    private TestProgram replayed;

    CommandBackend(HuntState hunt, SeedRunner runner, CommandFindings findings, List<TestProgram> programs) {
        this.hunt = hunt;
        this.runner = runner;
        this.findings = findings;
        c = hunt.c;
        tallies = programs.stream().map(Tally::new).toList();
        startMs = c.elapsedMs();
        nextSeed = c.seed();
        hunt.timeOutsideRoundsMs = this::huntedMs;
    }

    private long huntedMs() {
        return Math.min(endMs, c.elapsedMs()) - startMs;
    }

    @Override
    public boolean takes(Script script) {
        return true;
    }

    @Override
    public void search(long limitMs) {
        hunt.step("simulate", () -> {
            tallies.forEach(tally -> tally.hasNoTests = skipsAllTests(tally.program));
            runner.runAll(() -> nextJob(limitMs), this::add);
        });
        endMs = c.elapsedMs();
        if (tallies.stream().allMatch(tally -> tally.hasNoTests)) throw new UsageError(NO_TEST);
        if (hunt.hasFailed()) c.announce(headline());
        hunt.step("shrink", () -> findings.explain(tallies));
    }

    private boolean skipsAllTests(TestProgram program) {
        return program.verbose()
                .map(it -> runner.run(new Job(it, ThreadPlan.drawn(nextSeed)), false))
                .filter(run -> run.hasPassed() && !run.output().saysATestPassed())
                .isPresent();
    }

    /** Each program gets at least one run. */
    private Optional<Job> nextJob(long limitMs) {
        Optional<Integer> wanted = c.options().log().runs();
        boolean hasMinutes = c.options().log().searchTime().isPresent();
        boolean isTimeOver = huntedMs() >= limitMs && (hasMinutes || wanted.isEmpty());
        boolean isOver = isTimeOver || (!hasMinutes && wanted.isEmpty() && hasLearntEnough());
        return tallies.stream()
                .filter(tally -> !tally.hasNoTests && tally.begun < (isOver ? 1 : wanted.orElse(Integer.MAX_VALUE)))
                .min(Comparator.comparingInt(tally -> tally.begun))
                .map(tally -> {
                    tally.begun++;
                    return new Job(tally.program, ThreadPlan.drawn(nextSeed++));
                });
    }

    /** A test that is simply broken must not end the search for the flaky ones beside it at once. */
    private boolean hasLearntEnough() {
        List<Rate> rates = tallies.stream()
                .flatMap(tally -> tally.failed.keySet().stream().map(tally::rateOf))
                .toList();
        return !rates.isEmpty()
                && rates.stream()
                        .allMatch(rate ->
                                rate.failures() >= FAILURES_FOR_A_RATE && rate.attempts() >= 5 * FAILURES_FOR_A_RATE);
    }

    private void add(SeedRun run) {
        if (run.outcome().ending() == Ending.FAILED || run.outcome().ending() == Ending.UNAVAILABLE)
            throw new SetupError(run.outcome().reason());
        Tally tally = tallies.stream()
                .filter(it -> it.program.equals(run.program()))
                .findFirst()
                .orElseThrow();
        tally.add(run);
        if (tally.hasNoTests) return;
        runs.incrementAndGet();
        holds.addAndGet(run.holds().size());
        run.gap().ifPresent(gaps::add);
        findings.addDrawn(run, tally);
        c.progress(headline());
    }

    private String headline() {
        return Coverage.counted(runs.get(), "run") + " in " + huntedMs() / 1000 + " s, with "
                + Coverage.counted(holds.get(), "hold") + (gaps.isEmpty() ? "" : "; " + gaps.size() + " undecided");
    }

    /** Repeats saved runs. If none of them fails, it tries as many seeds as their rates require. */
    void replay(List<SavedCommand> all) {
        Map<SavedCommand, Boolean> haveSameInputs = new LinkedHashMap<>();
        for (SavedCommand saved : all) haveSameInputs.put(saved, findings.replay(saved, programOf(saved)));
        haveSameInputs.forEach((saved, isSame) -> {
            if (hunt.hasFailed()) return;
            Recurrence recurrence = Recurrence.of(saved.rate())
                    .accepting(c.options().log().runs())
                    .withSameInputs(isSame);
            int seeds = recurrence.passesWanted(Recurrence.Cost.SIMULATED);
            c.announce(saved.failure() + ": trying " + Coverage.counted(seeds, "further seed"));
            replayed = programOf(saved);
            new GivenSteps(Script.ofLines(List.of("round")), seeds, true, Optional.of(recurrence))
                    .run(hunt, this, new Coverage(new Pace()));
        });
    }

    private TestProgram programOf(SavedCommand saved) {
        return tallies.stream()
                .map(tally -> tally.program)
                .filter(program -> program.name().equals(saved.program()))
                .findFirst()
                .orElseThrow(() -> new SetupError("the command no longer builds " + saved.program()));
    }

    @Override
    public void repeat(Script script, Attempts attempts) {
        if (skipsAllTests(replayed)) attempts.refuse(NO_TEST);
        runner.runAll(
                () -> attempts.begin()
                        ? Optional.of(new Job(replayed, ThreadPlan.drawn(nextSeed++)))
                        : Optional.empty(),
                run -> {
                    runs.incrementAndGet();
                    run.gap().ifPresent(attempts::refuse);
                    if (run.hasPassed() && run.output().saysNoTestRan()) attempts.refuse(NO_TEST);
                    attempts.add(findings.add(run, run.failures(), Rate.UNKNOWN), run.hasPassed());
                    c.progress(attempts.title());
                });
    }

    @Override
    public Optional<Trials> trialsOf(Findings.Group finding) {
        return Optional.empty();
    }

    /** Each seed draws the order of the threads, which is the fault of this hunt. */
    @Override
    public void addTo(PassRule rule) {
        gaps.forEach(rule::undecided);
        for (int i = gaps.size(); i < runs.get(); i++) rule.decided();
        rule.faultHit("schedule");
        if (tallies.stream().anyMatch(tally -> !tally.hasNoTests && tally.decided == 0))
            rule.lacksEvidence("a test program had no run");
        findings.outsideNeed().ifPresent(rule::lacksEvidence);
    }

    @Override
    public void addTo(ObjectNode figures) {
        figures.put("huntedMs", huntedMs());
        figures.putObject("simulation").put("runs", runs.get()).put("holds", holds.get());
        ObjectNode summary = figures.putObject("summary").put("covered", headline());
        findings.explanations().forEach(summary::put);
        if (!hunt.hasFailed() && replayed == null) detectableRate().ifPresent(line -> summary.put("confidence", line));
    }

    /** A few slow runs prove little, which a PASS alone would not say. */
    private Optional<String> detectableRate() {
        return tallies.stream()
                .filter(tally -> tally.decided > 0 && !tally.hasNoTests)
                .map(tally -> tally.decided)
                .min(Integer::compare)
                .map(fewest -> String.format(
                        Locale.ROOT,
                        "95 %% that no test fails in over %.2g %% of runs; --runs or --minutes finds rarer failures",
                        100 * (1 - Math.pow(0.05, 1.0 / fewest))));
    }
}
