package runner.report;

import static java.util.stream.Collectors.joining;

import hunt.finding.FindingFile;
import hunt.simulated.site.SavedRun;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import kit.Few;
import kit.Repository;
import kit.Result;
import kit.Result.CheckResult;
import kit.Verdict;
import kit.cli.CommandText;
import kit.cli.FailureText;
import kit.cli.Ink;
import runner.CaseOutcome;
import runner.Contract;
import runner.FaultCoverage;
import runner.RunResult;

/** The run in Markdown: for a CI job, for {@code why}, and for a bug report. Never longer than its limit. */
final class SummaryMarkdown {
    private static final int CHECKS_SHOWN = 10;
    private static final int WHY_BYTES = 16_000;
    private static final int LINES_PER_LOG = 3;
    private static final String LEFT_OUT = "\n… truncated: the rest is in report.html\n";
    /** An underscore within a word is none. */
    private static final Pattern MARKUP = Pattern.compile("[\\\\`*\\[\\]<>|~#$]|&(?=\\w+;)|(?<!\\p{Alnum})_|_(?!\\p{Alnum})");

    private final StringBuilder text = new StringBuilder();
    private final List<Contract> contracts = Contract.all(Repository.find());
    private final int limitBytes;
    private int bytes;
    private boolean full;

    private SummaryMarkdown(int limitBytes) { this.limitBytes = limitBytes; }

    /** The longest beginning of whole blocks that fits. */
    static String of(RunResult run, int limitBytes) {
        var summary = new SummaryMarkdown(limitBytes - size(LEFT_OUT));
        summary.add(head(run));
        run.bad().forEach(o -> summary.add(summary.failure(o)));
        run.flaky().forEach(o -> summary.add("\n### FLAKY " + inline(o.label()) + "\n\nGood at attempt " + (o.earlier().size() + 1) + "; before it:\n" + o.earlier().stream().map(summary::failure).collect(joining())));
        summary.add(warnings(run));
        summary.add(titled("Faults", FaultCoverage.lines(run)));
        summary.add("\n| | case | checks | s | |\n| --- | --- | ---: | ---: | --- |\n");
        HtmlReport.badFirst(run).forEach(o -> summary.add(row(o)));
        run.notRun().forEach(name -> summary.add("| not run | " + inline(name) + " | | | |\n"));
        if (summary.full && limitBytes >= size(LEFT_OUT)) summary.text.append(LEFT_OUT);
        return summary.text.toString();
    }

    /** The failures only. Of cases that fail alike, the first is explained and the others are named. */
    static String why(RunResult run) {
        var why = new SummaryMarkdown(WHY_BYTES);
        why.add(head(run) + (run.bad().isEmpty() ? "\nNo case failed.\n" : ""));
        List<String> alike = run.repeatedFailures();
        for (CaseOutcome o : run.bad())
            why.add(alike.contains(o.turn().id())
                ? "\n* " + inline(o.label() + " fails alike: " + Shown.line(o.result().reason())) + "\n"
                : why.failure(o) + "\nAll logs, for a bug report: `" + CommandText.path(Attachment.file(o)) + "`\n");
        return why.text + (why.full ? LEFT_OUT : "");
    }

    /** One case with its steps and versions, for a reader who does not have Casebook. */
    static String bugReport(CaseOutcome o, String buildVersion) {
        String steps = o.result().steps().stream()
            .map(s -> Timeline.seconds(s.atMs()) + " s  " + s.verdict() + "  " + s.title() + "\n").collect(joining());
        String versions = "target: " + o.result().target() + "\n" + platform(buildVersion) + "\n";
        return new SummaryMarkdown(0).failure(o) + "\nSteps:\n" + fenced(steps) + "\nVersions and set-up:\n"
            + fenced(versions + String.join("\n", o.result().notes())) + """

            `report.html` shows all this on one timeline. `case.log` is the log of the test, `nodes/` has the logs and
            settings of the servers, and the Java file is the test itself. Masked secrets read `***`.
            """;
    }

    static String platform(String buildVersion) {
        return "Casebook %s, Java %s, %s %s %s".formatted(buildVersion,
            Runtime.version(), System.getProperty("os.name"), System.getProperty("os.version"), System.getProperty("os.arch"));
    }

    private void add(String block) {
        full |= bytes + size(block) > limitBytes;
        if (full) return;
        bytes += size(block);
        text.append(block);
    }

    private static int size(String text) { return text.getBytes(StandardCharsets.UTF_8).length; }

    private static String head(RunResult run) {
        List<String> gone = Few.of(run.cases().stream().flatMap(o -> o.gone().stream()).toList());
        return "## Casebook: " + run.counts(HtmlReport.ORDER, Verdict::name)
            + "\n\nTarget **" + inline(run.targets()) + "**, " + seconds(run.durationMs()) + " s, "
            + run.startedAt().toString().replaceFirst("\\..*", "Z") + ", Casebook " + run.buildVersion().get()
            + (run.interrupted() ? ", **interrupted**" : "") + run.unchecked().map(sentence -> ". **" + sentence + "**").orElse("") + "\n" + fenced(run.commandLine())
            + titled("Similar failures", run.causes()) + titled("Gone since the last run", gone);
    }

    private String failure(CaseOutcome o) {
        Result r = o.result();
        var block = new StringBuilder("\n### " + o.verdict() + " " + inline(o.label()) + "\n\n" + inline(r.description()) + "\n");
        List<CheckResult> failed = r.telling(Verdict.FAIL);
        if (failed.isEmpty() || o.verdict() != Verdict.FAIL) block.append(fenced(Shown.quote(r.reason())));
        if (!failed.isEmpty()) block.append(firstFailure(o, failed.getFirst()));
        long atMs = r.firstFailedMs();
        block.append(titled("Faults before it", r.faults().reversed().stream().filter(f -> f.atMs() <= atMs)
            .limit(CHECKS_SHOWN).map(Timeline::told).map(Shown::line).toList().reversed()));
        boolean hasSimulatedFinding = SavedRun.fileOf(o.folder()).filter(Files::isRegularFile).isPresent();
        block.append(hasSimulatedFinding ? story(o) : logsBefore(o, atMs));
        if (failed.size() > 1) block.append("\nAfter that:\n").append(fenced(failed.stream().skip(1).limit(CHECKS_SHOWN - 1).map(check -> "FAIL " + Shown.quote(FailureText.folded(check))).collect(joining("\n"))));
        if (failed.size() > CHECKS_SHOWN) block.append("\n… and ").append(failed.size() - CHECKS_SHOWN).append(" more failed checks\n");
        String again = hasSimulatedFinding ? SavedRun.replayCommand(o.folder()) : o.againWithReports();
        return block.append("\nRun it again:\n").append(fenced(again)).toString();
    }

    private static String logsBefore(CaseOutcome o, long atMs) {
        long endMs = o.result().durationMs();
        var log = LogExcerpt.of(o, Integer.MAX_VALUE).leadingTo(atMs, endMs, LINES_PER_LOG);
        return titled("Logs before it",
            log.stream().map(l -> l.time(endMs) + " " + l.source() + "  " + l.text()).toList());
    }

    /** The logs of a simulated hunt's runs are not on the clock of its case. */
    private static String story(CaseOutcome o) {
        List<String> lines = FindingFile.read(o.folder()).sighting().story().lines();
        return titled("The saved run, in virtual time", lines.stream().map(Shown::line).toList());
    }

    private String firstFailure(CaseOutcome o, CheckResult check) {
        List<String> lines = new ArrayList<>(FailureText.whole(check, new Ink(false), Shown::quote));
        check.failures().stream().limit(1).filter(f -> f.atMs() != null)
            .forEach(f -> lines.add("  at       " + Timeline.seconds(f.atMs()) + " s  " + f.step()));
        Contract.promises(contracts, o.file(), check.id()).forEach(clause -> lines.add("  clause   " + clause));
        if (!o.change(check).isEmpty()) lines.add("  change   " + o.change(check) + ", compared with the last run");
        return fenced(String.join("\n", lines));
    }

    private static String titled(String title, List<String> lines) {
        return lines.isEmpty() ? "" : "\n" + title + ":\n" + fenced(String.join("\n", lines));
    }

    private static String warnings(RunResult run) {
        return titled("Warnings", run.cases().stream().flatMap(o -> o.result().checksWith(Verdict.WARN).stream())
            .map(c -> "WARN " + FailureText.folded(c)).toList());
    }

    private static String row(CaseOutcome o) {
        Result r = o.result();
        boolean quiet = o.verdict() == Verdict.PASS || r.reason() == null;
        return "| " + (o.good() && o.verdict() != Verdict.FLAKY ? o.verdict() : "**" + o.verdict() + "**") + " | " + inline(o.label()) + " | " + r.checks().size() + " | " + seconds(r.durationMs()) + " | "
            + (quiet ? "" : inline(Shown.line(Shown.firstLine(r.reason())))) + " |\n";
    }

    /** Text that means itself in a line or a table's cell. */
    static String inline(String text) { return MARKUP.matcher(Shown.clean(text).replaceAll("\\R", " ")).replaceAll("\\\\$0"); }

    /** A block of code that its content cannot end. */
    static String fenced(String text) {
        String clean = Shown.clean(text).stripTrailing();
        String fence = "```";
        while (clean.contains(fence)) fence += "`";
        return "\n" + fence + "text\n" + clean + "\n" + fence + "\n";
    }

    static String seconds(long ms) { return String.format(Locale.ROOT, "%.1f", ms / 1000.0); }
}
