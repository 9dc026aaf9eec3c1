package runner;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Header;
import kit.Repository;
import kit.Result;
import kit.Verdict;
import kit.cli.Commands;

/**
 * A run and all its outcomes: the one model that every report is made from.
 *
 * @param commandLine as typed, secrets masked
 * @param notRun      labels of turns that were never started: after Ctrl-C, {@code --fail-fast} or {@code --until-fail}
 * @param buildVersion that of Casebook when the run began; it may wait for git
 */
public record RunResult(Path folder, Instant startedAt, String commandLine, String target, int jobs, Requirements required, long durationMs,
                        boolean interrupted, List<CaseOutcome> cases, List<String> notRun, Supplier<String> buildVersion) {
    /** Looks up the version in the background, so that no case waits for it. */
    private static Supplier<String> lookUpVersion() {
        CompletableFuture<String> version = CompletableFuture
            .supplyAsync(() -> Repository.find().buildVersion(), Thread.ofPlatform().daemon().name("version")::start)
            .exceptionally(_ -> "unknown");
        return version::join;
    }

    static RunResult nothingYet(Path folder, String commandLine, RunOptions asked) {
        return new RunResult(folder, Instant.now(), commandLine, asked.options.target(), asked.lanes(), Requirements.of(asked), 0, false, List.of(), List.of(),
            lookUpVersion());
    }

    /** The run of one case that a host other than the runner has run. */
    public static RunResult ofOneCase(Path folder, Header header, Result result, String again) {
        var file = new CaseFile(header.file(), Optional.of(header), Optional.empty());
        var outcome = new CaseOutcome(new Turn(file, 1), result, folder.resolve(header.name()), again, List.of(), null);
        return new RunResult(folder, Instant.parse(result.startedAt()), again, result.target(), 1, Requirements.NONE,
            result.durationMs(), false, List.of(outcome), List.of(), lookUpVersion());
    }

    /** The same run as it is now. */
    RunResult with(long tookMs, boolean cutShort, List<CaseOutcome> outcomes, List<String> left) {
        return new RunResult(folder, startedAt, commandLine, target, jobs, required, tookMs, cutShort, outcomes, left, buildVersion);
    }

    /** The targets that its cases judged. */
    public String targets() {
        return cases.stream().map(o -> o.result().target()).distinct().reduce((a, b) -> a + ", " + b).orElse(target);
    }

    public List<CaseOutcome> bad() { return cases.stream().filter(c -> !c.good()).toList(); }

    /** A line for each group of bad cases that fail alike. */
    public List<String> causes() { return InCommon.lines(bad()); }

    /** The ids of the cases in those groups, without the first of each. */
    public List<String> repeatedFailures() {
        return InCommon.groups(bad()).stream().flatMap(group -> group.cases().stream().skip(1)).toList();
    }

    public long count(Verdict v) { return cases.stream().filter(c -> c.verdict() == v).count(); }

    public List<CaseOutcome> flaky() { return cases.stream().filter(c -> c.verdict() == Verdict.FLAKY).toList(); }

    /** Cases that were judged: not skipped. */
    public long judged() { return cases.size() - count(Verdict.SKIP); }

    /** The given flags that any case used. */
    Set<String> usedOptions() {
        return cases.stream().flatMap(c -> c.result().conditions().usedOptions().stream()).collect(Collectors.toSet());
    }

    /** Says what the command asked for and the run did not check. */
    public Optional<String> unchecked() { return required.shortfall(this).or(this::untestedProgram); }

    private Optional<String> untestedProgram() {
        return required.untestedProgram().apply(usedOptions()).filter(_ -> notRun.isEmpty() && bad().isEmpty());
    }

    /** 0 good, 1 failed or too few judged, 2 a named program was not tested, 3 when every bad verdict is ERROR: the set-up broke and nothing else is known. */
    public int exitCode() {
        List<CaseOutcome> bad = bad();
        if (bad.isEmpty() && (!notRun.isEmpty() || required.shortfall(this).isPresent())) return 1;
        if (bad.isEmpty()) return untestedProgram().isPresent() ? Commands.USAGE : 0;
        return bad.stream().allMatch(c -> c.verdict() == Verdict.ERROR) ? 3 : 1;
    }

    /** The counts of the verdicts in the given order, such as "2 FAIL, 5 PASS, 1 not run". */
    public String counts(List<Verdict> order, Function<Verdict, String> name) {
        Stream<String> ended = order.stream().filter(v -> count(v) > 0).map(v -> count(v) + " " + name.apply(v));
        Stream<String> left = notRun.isEmpty() ? Stream.empty() : Stream.of(notRun.size() + " not run");
        return String.join(", ", Stream.concat(ended, left).toList());
    }
}
