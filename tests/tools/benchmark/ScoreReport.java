package benchmark;

import benchmark.HuntResult.Finding;
import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Prints a score as Markdown. */
record ScoreReport(Score score, PrintStream out) {
    private static final int MAX_CELL_CHARS = 200;

    void print() {
        table(
                List.of("bug", "release", "result", "seconds to red", "CPU seconds to red"),
                score.entries().stream().map(this::entryRow));
        table(List.of("control", "result"), score.controls().stream().map(this::controlRow));
        table(
                List.of("release", "other finding", "seconds", "counts as"),
                score.selected().stream()
                        .map(score.results()::trials)
                        .flatMap(List::stream)
                        .flatMap(this::otherFindings));
        printTotals();
    }

    private List<String> entryRow(Bug bug) {
        String name = bug.id() + (bug.confirmed() ? "" : " (unconfirmed)");
        List<Finding> finds = score.finds(bug);
        return List.of(name, bug.affected().name(), result(bug), median(seconds(finds)), median(cpuSeconds(finds)));
    }

    private String result(Bug bug) {
        int seeds = score.results().seeds();
        int found = score.finds(bug).size();
        List<HuntResult> notRun = score.notRun(bug);
        if (notRun.size() == seeds) return notRun(notRun.getFirst());
        if (seeds == 1) return found == 1 ? "found" : "missed";
        String share = "found in " + found + " of " + seeds;
        return notRun.isEmpty() ? share : share + "; " + notRun.size() + " " + notRun(notRun.getFirst());
    }

    private List<String> controlRow(Release release) {
        if (score.hasFalseAlarm(release)) return List.of(release.name(), "false alarm");
        Optional<HuntResult> incomplete =
                score.hunts(release).filter(hunt -> !hunt.isComplete()).findFirst();
        return List.of(release.name(), incomplete.map(ScoreReport::notRun).orElse("no false alarm"));
    }

    private static String notRun(HuntResult hunt) {
        return "not run, " + hunt.describe();
    }

    private Stream<List<String>> otherFindings(Trial trial) {
        Release release = trial.release();
        return score.results().of(trial).findings().stream()
                .filter(finding ->
                        !score.cause(release, finding).map(Bug::affected).equals(Optional.of(release)))
                .map(finding -> List.of(
                        trial.name(), finding.title(), decimal(finding.firstMs() / 1e3), meaning(release, finding)));
    }

    private String meaning(Release release, Finding finding) {
        if (score.isFalseAlarm(release, finding)) return "false alarm";
        return score.cause(release, finding)
                .map(bug -> "known bug " + bug.id())
                .orElse(finding.inLedger() ? "ledger row" : "no entry");
    }

    private void printBugTotals() {
        List<Bug> entries = score.entries();
        int seeds = score.results().seeds();
        int chances = entries.size() * seeds;
        List<Finding> finds =
                entries.stream().map(score::finds).flatMap(List::stream).toList();
        int notRun = entries.stream().map(score::notRun).mapToInt(List::size).sum();
        out.println((seeds == 1 ? "Bugs: " : "Bugs, counted for each seed: ") + tally(seconds(finds), chances) + "; "
                + (chances - finds.size() - notRun) + " missed, " + notRun + " not run.");
        String cpu = median(cpuSeconds(finds));
        if (!cpu.isEmpty()) out.println("CPU time to red: median " + cpu + " s.");
    }

    private void printTotals() {
        printBugTotals();
        List<Release> controls = score.controls();
        long alarms = controls.stream().filter(score::hasFalseAlarm).count();
        long notRun = controls.stream()
                .filter(release -> !score.hasFalseAlarm(release) && !score.isComplete(release))
                .count();
        out.println("Controls: " + alarms + " of " + controls.size() + " with a false alarm; " + notRun + " not run.");
        score.results()
                .conditions()
                .ifPresent(conditions -> out.println("Measured with " + conditions.describe() + "."));
    }

    /** Counts the finds. The median leaves the misses out. */
    static String tally(DoubleStream secondsToRed, int chances) {
        double[] times = secondsToRed.toArray();
        String count = times.length + " of " + chances + " found";
        return times.length == 0 ? count : count + ", median " + median(DoubleStream.of(times)) + " s";
    }

    private static DoubleStream seconds(List<Finding> finds) {
        return finds.stream().mapToDouble(finding -> finding.firstMs() / 1e3);
    }

    private static DoubleStream cpuSeconds(List<Finding> finds) {
        return finds.stream().filter(finding -> finding.cpuMs() > 0).mapToDouble(finding -> finding.cpuMs() / 1e3);
    }

    /** The text is empty if there are no values. */
    private static String median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted.length == 0 ? "" : decimal((sorted[sorted.length / 2] + sorted[(sorted.length - 1) / 2]) / 2);
    }

    static String decimal(double value) {
        return String.format(Locale.ROOT, "%.1f", value);
    }

    private void table(List<String> header, Stream<List<String>> body) {
        List<List<String>> rows = body.toList();
        if (rows.isEmpty()) return;
        row(header);
        row(Collections.nCopies(header.size(), "---"));
        rows.forEach(this::row);
        out.println();
    }

    private void row(List<String> cells) {
        out.println(cells.stream()
                .map(cell -> StringUtils.abbreviate(StringUtils.normalizeSpace(cell), MAX_CELL_CHARS))
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |")));
    }
}
