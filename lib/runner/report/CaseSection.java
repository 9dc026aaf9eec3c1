package runner.report;

import static runner.report.Shown.html;

import hunt.finding.SavedFinding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Result;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.Result.FaultResult;
import kit.Result.StepResult;
import kit.TextFile;
import kit.Verdict;
import kit.cli.CommandText;
import kit.cli.FailureText;
import runner.CaseOutcome;
import runner.Contract;
import runner.FirstScreen;

/** One case in the HTML report: a line of the table, and below it what failed, the timeline, faults, steps, checks and logs. */
final class CaseSection {
    private static final int SOURCE_CHARS = 24;
    private static final int TIMELINES = 3;
    private static final List<Verdict> NOTABLE = List.of(Verdict.FAIL, Verdict.INCONCLUSIVE, Verdict.WARN, Verdict.XFAIL);

    private final CaseOutcome outcome;
    private final Result result;
    private final Path runFolder;
    private final int chars;
    private final List<Contract> contracts;
    /** Begins the ids of its lines of the log. */
    private final String anchor;
    private final StringBuilder page = new StringBuilder();
    /** Findings have their own limits, and do not count against {@link #chars}. */
    private int findingChars;

    private CaseSection(CaseOutcome outcome, Path runFolder, int chars, String anchor, List<Contract> contracts) {
        this.contracts = contracts;
        this.outcome = outcome;
        this.result = outcome.result();
        this.runFolder = runFolder;
        this.chars = chars;
        this.anchor = anchor;
    }

    /**
     * @param open      whether it stands open; a closed one is built by the browser when it is opened
     * @param longestMs of all cases, as the length of a whole bar
     * @param chars     about so many of what failed checks quote, and as many of logs
     */
    static String of(CaseOutcome outcome, Path runFolder, boolean open, long longestMs, int chars,
        List<Contract> contracts) {
        var section = new CaseSection(outcome, runFolder, chars / (1 + outcome.earlier().size()), outcome.turn().id(),
            contracts);
        section.line(open, longestMs);
        section.add(open ? "<div class=\"body\">" : "<template><div class=\"body\">");
        section.body();
        return section.add(open ? "</div></details>\n" : "</div></template></details>\n").page.toString();
    }

    private CaseSection add(String html) {
        page.append(html);
        return this;
    }

    private void line(boolean open, long longestMs) {
        Verdict v = outcome.verdict();
        long failed = result.checksWith(Verdict.FAIL).size();
        int all = result.checks().size();
        boolean told = v != Verdict.PASS && result.reason() != null;
        String words = Stream.concat(Stream.of(outcome.label(), result.description(), String.join(" ", outcome.file().tags()), told ? result.reason() : ""), result.checks().stream().map(CheckResult::id))
            .collect(Collectors.joining(" ")).toLowerCase(Locale.ROOT);
        int warnings = result.checksWith(Verdict.WARN).size();
        add("<details class=\"case " + v + "\" id=\"" + html(outcome.turn().id()) + "\" data-marks=\"" + String.join(",", marks(outcome))
            + "\" data-ms=\"" + result.durationMs() + "\" data-words=\"" + html(words) + "\"" + (open ? " open" : "") + ">");
        add("<summary><span class=\"verdict\">" + v + "</span><span class=\"name\">" + name() + "</span><span class=\"claim\">" + html(claim(told)) + "</span>");
        add("<span class=\"warned\">" + changes(outcome).map(CaseSection::badge).collect(Collectors.joining())
            + (warnings > 0 ? "<span class=\"verdict WARN\">" + warnings + " WARN</span>" : "") + "</span>");
        add("<span class=\"count\">" + (all == 0 ? "" : failed > 0 ? failed + " of " + all : all) + "</span>");
        add("<span class=\"time\">" + (result.durationMs() == 0 ? "" : "<i style=\"width:" + Math.max(1, 100 * result.durationMs() / Math.max(1, longestMs)) + "%\"></i>" + tenths(result.durationMs())) + "</span></summary>");
    }

    /** The names of the filters that show a case. */
    static List<String> marks(CaseOutcome o) {
        var warned = o.result().checksWith(Verdict.WARN).stream().limit(1).map(c -> "WARN");
        return Stream.of(Stream.of(o.verdict().name()), warned, changes(o)).flatMap(s -> s).toList();
    }

    private static Stream<String> changes(CaseOutcome o) {
        var failed = o.result().checksWith(Verdict.FAIL).stream().map(o::change).filter(change -> !change.isEmpty());
        return Stream.concat(failed, o.gone().stream().map(id -> "gone")).distinct();
    }

    private static String badge(String change) {
        return change.isEmpty() ? "" : "<span class=\"verdict change " + change
            + "\" title=\"compared with the last run of this target\">" + change + "</span>";
    }

    /** What the line of a case says: why it is not good, else what it claims. */
    private String claim(boolean told) {
        if (outcome.verdict() == Verdict.FLAKY) return "good at attempt " + (1 + outcome.earlier().size()) + ", after " + Shown.line(Shown.firstLine(outcome.earlier().getFirst().result().reason()));
        return told ? Shown.line(Shown.firstLine(result.reason())) : result.description();
    }

    /** The number stands out. */
    private String name() {
        String id = outcome.file().id();
        String name = outcome.label();
        return name.startsWith(id) ? "<b>" + html(id) + "</b>" + html(name.substring(id.length())) : html(name);
    }

    private void body() {
        LogExcerpt log = LogExcerpt.of(outcome, chars);
        Set<String> inLog = log.lines().stream().map(LogExcerpt.Line::failedCheck).collect(Collectors.toSet());
        add("<p class=\"description\">" + html(result.description()) + "</p>");
        if (outcome.good()) earlier();
        findings();
        // A replayed finding stands in for the failed checks, which show its first occurrence and are folded.
        List<CheckResult> failed = outcome.verdict() == Verdict.FAIL && !hasReplays() ? result.telling(Verdict.FAIL) : List.of();
        if (failed.isEmpty()) {
            reason();
            add("<p class=\"again\"><span>run it again</span>" + again() + "</p>");
        } else {
            failed(failed.getFirst(), true, inLog);
            reason();
        }
        for (Verdict v : NOTABLE) for (CheckResult c : result.telling(v)) if (failed.isEmpty() || c != failed.getFirst()) failed(c, false, inLog);
        outcome.gone().forEach(id -> add("<p><code>" + html(id) + "</code>" + badge("gone") + "</p>"));
        if (!outcome.folder().equals(runFolder) && Files.exists(Attachment.file(outcome)))
            add("<p class=\"left\">For a bug report: " + link(Attachment.file(outcome)) + "</p>");
        String hunt = HuntSection.of(outcome.folder());
        add(hunt.isEmpty() ? Timeline.of(result) : hunt);
        log(log);
        add(LoadSection.of(outcome.folder(), this::link)).add(LoadSection.goals(result));
        if (hunt.isEmpty()) faults(); // a hunt has hundreds; result.json lists them
        steps();
        checks();
        notes();
        if (!outcome.good()) earlier();
    }

    private boolean hasReplays() {
        return SavedFinding.allIn(outcome.folder()).stream().anyMatch(finding -> finding.sighting().fromReplay());
    }

    private void findings() {
        List<SavedFinding> all = SavedFinding.allIn(outcome.folder());
        for (int i = 0; i < all.size(); i++) {
            String name = all.get(i).name();
            String links = link(outcome.folder().resolve(name + ".md")) + ", " + link(outcome.folder().resolve(name + ".zip"));
            int before = page.length();
            if (i < TIMELINES) add(FindingSection.of(new FirstScreen(outcome, all.get(i)), links));
            else add("<p>" + html(all.get(i).title()) + ": " + links + "</p>");
            findingChars += page.length() - before;
        }
    }

    private void earlier() { for (int i = 0; i < outcome.earlier().size(); i++) earlier(outcome.earlier().get(i), i + 1); }

    /** An attempt that was bad has all that a case has. */
    private void earlier(CaseOutcome attempt, int number) {
        var section = new CaseSection(attempt, runFolder, chars, anchor + "/attempt-" + number, contracts);
        add("<details class=\"attempt " + attempt.verdict() + "\"" + (outcome.good() ? " open" : "") + "><summary>attempt " + number + " <span class=\"verdict\">" + attempt.verdict() + "</span> "
            + html(Shown.line(Shown.firstLine(attempt.result().reason()))) + "</summary><div class=\"body\">");
        section.body();
        add(section.page + "</div></details>");
    }

    /** What the checks do not tell: how the case was cut short. */
    private void reason() {
        String ids = Result.brief(result.telling(outcome.verdict()));
        if (result.reason() != null && !result.reason().equals(ids)) add("<pre class=\"reason " + outcome.verdict() + "\">" + html(Shown.quote(result.reason())) + "</pre>");
    }

    /** What the ledger knows is folded, and so is what failed after the first wrong answer. */
    private void failed(CheckResult check, boolean withAgain, Set<String> inLog) {
        boolean folded = check.verdict() == Verdict.XFAIL || check.verdict() == Verdict.FAIL && !withAgain;
        add((folded ? "<details" : "<section") + " class=\"check " + check.verdict() + "\">" + (folded ? "<summary>" : "") + "<h3><span class=\"verdict " + check.verdict() + "\">" + check.verdict() + "</span> " + html(check.id()) + "<small>" + html(FailureText.count(check)) + "</small>");
        add(badge(outcome.change(check)));
        if (inLog.contains(check.id())) add("<a href=\"#" + html(logId(check.id()).replace("#", "%23")) + "\">in the log</a>");
        add(folded ? "</h3></summary>" : "</h3>");
        for (String clause : Contract.promises(contracts, outcome.file(), check.id()))
            add("<p class=\"clause\">Clause " + html(clause).replaceAll("`([^`]+)`", "<code>$1</code>") + "</p>");
        int shown = 0;
        while (shown < check.failures().size() && page.length() - findingChars < chars) {
            int i = shown++;
            if (i == 1) add("<details class=\"more\"><summary>" + (check.failures().size() - 1) + " more of " + check.failed() + " failed evaluations</summary>");
            failure(check.failures().get(i), i == 0 && withAgain);
        }
        if (shown > 1) add("</details>");
        if (shown < check.failures().size()) add("<p class=\"left\">see result.json for more</p>");
        add(folded ? "</details>" : "</section>");
    }

    private void failure(Failure f, boolean withAgain) {
        add("<dl>");
        if (!f.step().isEmpty()) add("<dt>step</dt><dd class=\"plain\">" + html(f.step()) + "</dd>");
        for (String asked : f.asked()) add("<dt>asked</dt><dd>" + html(Shown.quote(asked)) + "</dd>");
        add("<dt>expected</dt><dd class=\"expected\">" + html(Shown.quote(f.expected())) + "</dd><dt>got</dt><dd class=\"got\">" + html(Shown.quote(f.got())) + "</dd>");
        add(withAgain ? "<dt>again</dt><dd class=\"again\">" + again() + "</dd></dl>" : "</dl>");
        if (f.log() != null) add("<pre class=\"reason\">" + html(Shown.quote(String.join("\n", f.log()))) + "</pre>");
        if (f.picture() != null) picture(outcome.folder().resolve(f.picture()));
    }

    /** A file that is gone is named all the same. */
    private void picture(Path file) {
        String picture = Shown.clean(TextFile.orEmpty(file));
        boolean fits = !picture.isEmpty() && page.length() - findingChars + picture.length() <= chars;
        add(fits ? picture : "<p class=\"left\">see the diagram in " + link(file) + "</p>");
    }

    private String logId(String check) { return "log-" + anchor + check.replaceFirst("^[^/]*", ""); }

    /** A seed does not repeat a hunt, so a finding is replayed. */
    private String again() {
        String command = Files.exists(SavedFinding.fileIn(outcome.folder(), 1))
            ? CommandText.command("replay " + CommandText.quoted(CommandText.path(outcome.folder()).toString()))
            : outcome.again();
        return "<code>" + html(command) + "</code><button class=\"copy\" type=\"button\">copy</button>";
    }

    private void faults() {
        if (result.faults().isEmpty()) return;
        add("<h3>Faults" + (hasReplays() ? "<small>of the search; those of a replay are in its finding's timeline</small>" : "") + "</h3>");
        add("<table class=\"faults\"><thead><tr><th>fault<th>target<th>from, s<th>to, s<th>witness that it took effect<th>witness that it was undone</thead>");
        for (FaultResult f : result.faults())
            add("<tr><td>" + html(f.name()) + "<td>" + html(f.target()) + "<td class=\"n\">" + Timeline.seconds(f.atMs()) + "<td class=\"n\">" + (f.untilMs() == null ? "end" : Timeline.seconds(f.untilMs()))
                + "<td>" + (f.witness() == null ? "<em>none</em>" : html(Shown.quote(f.witness()))) + "<td>" + (f.undone() == null ? "<em>" + (f.untilMs() == null ? "stays" : "none") + "</em>" : html(Shown.quote(f.undone()))));
        add("</table>");
    }

    private void steps() {
        if (result.steps().isEmpty()) return;
        add("<h3>Steps<small>set-up took " + tenths(result.setUpMs()) + "</small></h3><ol class=\"steps\">");
        for (StepResult s : result.steps())
            add("<li class=\"" + Timeline.shown(s, result) + "\" data-t=\"" + s.atMs() + "\"><span>" + html(s.title()) + "</span><span class=\"n\">" + tenths(s.durationMs()) + "</span>");
        add("</ol>");
    }

    private void checks() {
        long notable = result.checks().stream().filter(c -> NOTABLE.contains(c.verdict())).count();
        long held = result.checks().size() - notable;
        if (held == 0) return;
        add("<details class=\"held\"><summary>" + (notable == 0 ? "All " : "") + held + (held == 1 ? " check" : " checks") + (notable == 0 ? "" : " that") + " held</summary><ul>");
        for (CheckResult c : result.checks())
            if (!NOTABLE.contains(c.verdict())) add("<li data-t=\"" + c.atMs() + "\"><code>" + html(c.id()) + "</code>" + (c.evaluations() > 1 ? "<small>× " + c.evaluations() + "</small>" : ""));
        add("</ul></details>");
    }

    private void notes() {
        if (!result.notes().isEmpty()) add("<ul class=\"notes\">" + result.notes().stream().map(n -> "<li>" + html(Shown.quote(n))).collect(Collectors.joining()) + "</ul>");
    }

    private void log(LogExcerpt log) {
        if (log.files().isEmpty()) return;
        add("<h3>Log<small>excerpts, timed from the start of the case; full logs: " + log.files().stream().map(this::link).collect(Collectors.joining(", ")) + "</small></h3>");
        List<String> sources = log.lines().stream().map(LogExcerpt.Line::source).filter(s -> !s.isEmpty() && !s.equals(LogExcerpt.CASE)).distinct().sorted().toList();
        Set<String> anchored = new HashSet<>();
        int longest = Math.clamp(sources.stream().mapToInt(String::length).max().orElse(0), LogExcerpt.CASE.length(), SOURCE_CHARS);
        add("<div class=\"log\" style=\"--source:" + longest + "ch\" tabindex=\"0\" role=\"region\" aria-label=\"Log excerpts\">");
        for (LogExcerpt.Line l : log.lines()) {
            if (l.source().isEmpty()) {
                LogExcerpt.Gap gap = l.gap().orElseThrow();
                add("<p class=\"gap\" data-t=\"" + gap.fromMs() + "\" data-until=\"" + l.atMs() + "\">" + html(l.text()) + ": " + link(gap.file()) + "</p>");
                continue;
            }
            boolean anchor = !l.failedCheck().isEmpty() && anchored.add(l.failedCheck());
            int colour = l.source().equals(LogExcerpt.CASE) ? 0 : 1 + sources.indexOf(l.source()) % 6;
            add("<p" + (anchor ? " id=\"" + html(logId(l.failedCheck())) + "\"" : ""));
            add((l.failedCheck().isEmpty() ? "" : " class=\"failed\"") + " data-t=\"" + l.atMs() + "\">");
            add("<time>" + l.time(result.durationMs()) + "</time>");
            add("<b class=\"s" + colour + "\">" + html(l.source()) + "</b><span>" + html(l.text()) + "</span></p>");
        }
        add("</div>");
    }

    private String link(Path file) { return Shown.link(runFolder, file); }

    private static String tenths(long ms) { return SummaryMarkdown.seconds(ms) + " s"; }
}
