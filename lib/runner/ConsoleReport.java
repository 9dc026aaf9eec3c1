package runner;

import hunt.finding.SavedFinding;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import kit.Header;
import kit.Ledger;
import kit.Options;
import kit.Repository;
import kit.Result.CheckResult;
import kit.Unchecked;
import kit.Verdict;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.cli.Ink;
import kit.cli.StatusLine;

/** The run as a person reads it: a line as a case begins and ends, a failure in full as soon as it is known, then what failures share, and the counts. */
record ConsoleReport(PrintStream out, Ink ink, StatusLine status, Repository repository, Options options)
    implements RunListener {
    private static final String REPORT = "report.html";
    private static final int BITTEN = 12;

    @Override public void caseBegins(Turn turn) {
        print(Stream.concat(Stream.of("=== Running " + turn.label() + " ==="), turn.file().header().flatMap(Header::warning).stream()));
    }

    @Override public void casePrepares(Turn t, String what) { print(Stream.of(ink.dim("[" + t.id() + "] " + what))); }

    @Override public void violationFound(Turn t, String summary) {
        if (Hunts.isHunt(t.file())) return; // it prints the whole finding at once
        print(Stream.of("[" + t.id() + "] " + ink.red("violation") + " " + summary));
    }

    @Override public void attemptFailed(CaseOutcome attempt) {
        print(Stream.of(verdict(attempt) + "; it is run again" + (attempt.wasStarved() ? ", alone" : "")));
    }

    @Override public void caseHolds(CaseOutcome soFar, List<String> running) {
        print(Stream.of(Stream.of(verdict(soFar)), known(soFar), FailureText.of(soFar.result(), soFar.again(), ink).stream(),
            running.stream().map(line -> "    " + line), Stream.of("The servers stay up. Press Enter or Ctrl-C to end them.")).flatMap(lines -> lines));
    }

    @Override public void terminalIsLent(boolean lent) { status.hide(lent); }

    @Override public void caseEnded(CaseOutcome outcome, RunResult soFar) {
        if (hasFinding(outcome) && soFar.cases().size() == 1 && soFar.notRun().isEmpty()) { // it stands just above
            print(Stream.concat(Stream.of(verdict(outcome)), known(outcome)));
            return;
        }
        Stream<String> told = (outcome.good() ? FailureText.of(outcome.result(), outcome.again(), ink) : recap(outcome)).stream();
        print(Stream.of(Stream.of(verdict(outcome)), known(outcome), told).flatMap(lines -> lines));
    }

    @Override public void runEnded(RunResult result) {
        status.end();
        List<String> lines = new ArrayList<>();
        for (CaseOutcome flaky : result.flaky()) lines.addAll(flaky(flaky));
        List<String> shared = result.causes();
        if (!shared.isEmpty()) lines.add("What failures have in common:");
        lines.addAll(shared);
        if (!lines.isEmpty()) lines.addFirst("");
        if (!lines.isEmpty() || result.cases().size() > 1 || !result.notRun().isEmpty()) lines.add("");
        ClauseScore.of(result, repository).forEach(score -> lines.addAll(score(score)));
        lines.addAll(SkipSummary.lines(result));
        FaultCoverage.brief(result).ifPresent(lines::add);
        if (result.notRun().isEmpty() && result.count(Verdict.ERROR) == 0)
            options.unusedFlagsWarning(result.usedOptions()).map(ink::yellow).ifPresent(lines::add);
        for (CaseOutcome o : result.bad())
            if (hasFinding(o)) lines.addAll(firstFinding(o));
        if (!result.bad().stream().allMatch(ConsoleReport::hasFinding)) lines.add("Clauses, logs, next steps: " + CommandText.command("why"));
        lines.add(counts(result));
        lines.addAll(closing(result));
        List<CaseFile> judged = result.cases().stream().filter(o -> o.verdict() != Verdict.SKIP)
            .map(CaseOutcome::file).toList();
        CasesForTarget.tested(judged, options).map(names -> "Tested: " + names + ".")
            .ifPresent(tested -> lines.add(lines.getLast().endsWith(".") ? lines.removeLast() + " " + tested : tested));
        print(lines.stream());
    }

    private static boolean hasFinding(CaseOutcome o) {
        return !o.good() && o.verdict() != Verdict.ERROR && Files.exists(SavedFinding.fileIn(o.folder(), 1));
    }

    /** The case has printed its steps, its cause and its command. Only the runner knows the contracts. */
    private static List<String> firstFinding(CaseOutcome o) {
        Optional<SavedFinding> finding =
                Unchecked.orElse(Optional.empty(), () -> Optional.of(SavedFinding.read(SavedFinding.fileIn(o.folder(), 1))));
        Path report = CommandText.path(o.folder().resolve("finding.md"));
        if (finding.filter(it -> it.sighting().withoutProbes().isUnconfirmed()).isPresent())
            return List.of("Unconfirmed finding, try --no-probes: " + report);
        List<String> lines = new ArrayList<>();
        finding.map(it -> new FirstScreen(o, it)).ifPresent(screen -> {
            lines.add("Found: " + screen.title());
            screen.guarantees().forEach(clause -> lines.add("    " + clause));
        });
        lines.add("Bug report to paste: " + report);
        for (SavedFinding further : SavedFinding.allIn(o.folder()).stream().skip(1).toList())
            lines.add("Also found: " + new FirstScreen(o, further).title() + ", "
                    + report.resolveSibling(further.name() + ".md"));
        return lines;
    }

    private void print(Stream<String> lines) { status.above(() -> lines.forEach(out::println)); }

    private String verdict(CaseOutcome o) {
        String head = "[" + o.turn().id() + "] " + ink.verdict(o.verdict());
        var result = o.result();
        String why = result.reason() == null || o.verdict() == Verdict.PASS || o.verdict() == Verdict.XFAIL
            ? "" : "  " + FailureText.firstLine(result.reason());
        return head + why + (result.durationMs() == 0 ? "" : "  " + result.effort());
    }

    /** The ledger's rows that held: what the target does otherwise, then the checks that show it. */
    private Stream<String> known(CaseOutcome o) {
        List<CheckResult> expected = o.result().checksWith(Verdict.XFAIL);
        if (expected.isEmpty()) return Stream.empty();
        Ledger rows = Ledger.of(repository, options, o.result().target());
        Map<String, List<String>> checks = new LinkedHashMap<>();
        for (CheckResult c : expected)
            checks.computeIfAbsent(rows.rowsExcusing(c.id()).stream().map(Ledger.Row::summary)
                .reduce((a, b) -> a + " or: " + b).orElse("by the ledger"), k -> new ArrayList<>()).add(c.id());
        return checks.entrySet().stream().map(e -> "    " + ink.yellow("known") + " " + e.getKey() + ": " + String.join(", ", e.getValue()));
    }

    /** What went wrong before it went right is shown like any failure. */
    private List<String> flaky(CaseOutcome o) {
        List<String> lines = new ArrayList<>();
        for (CaseOutcome attempt : o.earlier()) lines.addAll(recap(attempt));
        lines.addFirst(ink.verdict(Verdict.FLAKY) + " " + o.label() + ": good at attempt " + (o.earlier().size() + 1) + "; before it:");
        return lines;
    }

    private List<String> recap(CaseOutcome o) {
        List<String> lines = new ArrayList<>();
        List<String> why = o.result().reason() == null ? List.of() : o.result().reason().lines().toList();
        lines.add(ink.verdict(o.verdict()) + " " + o.label() + (why.isEmpty() ? "" : ": " + why.getFirst()));
        why.stream().skip(1).forEach(line -> lines.add("    " + line));
        lines.addAll(FailureText.of(o.result(), o.again(), ink));
        lines.add("    " + ink.dim("folder") + "   " + CommandText.path(o.folder()));
        return lines;
    }

    /** By area, and who is bitten by the first of what is broken. */
    private List<String> score(ClauseScore score) {
        List<String> lines = new ArrayList<>(List.of(score.headline()));
        score.areas().forEach(a -> lines.add(String.format(Locale.ROOT, "  %-26s %3d of %-3d %s", a.name(), a.kept(), a.decided(), ink.red(String.join(" ", a.broken())))));
        List<Contract.Clause> core = score.broken().stream().filter(clause -> clause.strength().equals("must")).toList();
        if (!core.isEmpty()) lines.add("Affected users:");
        core.stream().limit(BITTEN).forEach(clause -> lines.add("  " + clause.name() + " " + clause.bitten()));
        if (core.size() > BITTEN) lines.add("  and " + (core.size() - BITTEN) + " more clauses, see " + REPORT);
        lines.add("");
        return lines;
    }

    private String counts(RunResult result) {
        Path report = result.folder().resolve(REPORT);
        return result.counts(List.of(Verdict.values()), ink::verdict)
            + String.format(Locale.ROOT, " in %.1f s, %s", result.durationMs() / 1000.0, CommandText.path(Files.exists(report) ? report : result.folder()));
    }

    private static List<String> closing(RunResult result) {
        List<String> bad = result.bad().stream().map(o -> "- " + o.label()).toList();
        Stream<String> interrupted = result.interrupted() ? Stream.of("Interrupted: " + result.notRun().size() + " cases were not run.") : Stream.empty();
        if (!bad.isEmpty()) return Stream.of(interrupted, Stream.of("FAILED cases:"), bad.stream()).flatMap(lines -> lines).toList();
        if (result.interrupted()) return interrupted.toList();
        if (result.unchecked().isPresent()) return List.of("FAILED: " + result.unchecked().get());
        if (result.count(Verdict.SKIP) == result.cases().size())
            return List.of("Every selected case was skipped: nothing was judged.");
        List<String> lines = new ArrayList<>(result.flaky().stream().map(o -> "- " + o.label()).toList());
        if (!lines.isEmpty()) lines.addFirst("FLAKY cases:");
        boolean hunts = Hunts.areAll(result.cases().stream().map(CaseOutcome::file).toList());
        String passed = hunts ? "The hunt passed." : "All integration cases passed.";
        lines.add(result.flaky().isEmpty() ? passed
            : "FLAKY: " + result.flaky().size() + " of " + result.cases().size() + " cases needed a retry. The first attempt may have met a real bug.");
        return lines;
    }
}
