package runner.report;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kit.TextFile;
import runner.CaseOutcome;

/**
 * The lines of a case's logs that a reader wants first, on the clock of the case: of {@code case.log} those around failed checks,
 * its ends, its steps and faults; of each node's log those before the first failure, and the last ones.
 * Bounded; the files have the rest.
 */
record LogExcerpt(List<Line> lines, List<Path> files) {
    static final int LINES_OF_BAD = 200;
    static final int LINES_OF_GOOD = 60;
    static final int NODE_LINES = 40;
    static final String CASE = "case";
    private static final int BEFORE_FAILURE = 8;
    private static final int AFTER_FAILURE = 3;
    /** What tells the story of a case, in the order of worth. */
    private static final List<Predicate<String>> MARKS = List.of(begins("step: "), begins("fault "), line -> line.contains(" ended"), begins("FAILED "));
    private static final int LAST = 25;
    private static final int FIRST = 10;
    private static final int NODE_LOGS = 12;
    private static final int NODE_BYTES = 32 << 10;
    /** More than case.log can have, so that its first failure is never cut off. */
    static final int LOG_BYTES = 16 << 20;

    /**
     * @param atMs  on the clock of the case; a line without a time has that of the line before it
     * @param failedCheck its id where the line tells of one, else empty
     * @param source {@link #CASE}, or the name of a node's log; empty for a note about lines left out
     */
    record Line(long atMs, String source, String text, String failedCheck, Optional<Gap> gap) {
        Line(long atMs, String source, String text, String failedCheck) { this(atMs, source, text, failedCheck, Optional.empty()); }

        static Line leftOut(int count, Path file, long fromMs, long atMs) {
            String text = count + (count == 1 ? " line" : " lines") + " of " + file.getFileName() + " left out";
            return new Line(atMs, "", text, "", Optional.of(new Gap(file, fromMs)));
        }

        /** Its time in seconds; a dash for a log without times, which stands at the end of the case. */
        String time(long endMs) { return atMs == endMs && !source.equals(CASE) ? "–" : Timeline.seconds(atMs); }
    }

    /** The lines of a file that are left out from this time on. */
    record Gap(Path file, long fromMs) {}

    /** @param budgetChars no more than so many in all, however long the lines */
    static LogExcerpt of(CaseOutcome o, int budgetChars) {
        var clock = new LogClock(o.result().startedAt(), o.result().durationMs());
        int limit = o.good() ? LINES_OF_GOOD : LINES_OF_BAD;
        List<Path> logs = o.logs().stream().filter(f -> f.getParent().endsWith("nodes")).limit(NODE_LOGS).toList();
        int perNode = Math.min(NODE_LINES, limit / 2 / Math.max(1, logs.size()));
        List<Line> lines = new ArrayList<>();
        for (Path log : logs) lines.addAll(ofNode(o, log, clock, perNode));
        lines.addAll(0, ofCase(o.folder().resolve("case.log"), clock, limit - (int) lines.stream().filter(l -> l.gap().isEmpty()).count()));
        lines.sort(Comparator.comparingLong(Line::atMs));
        return new LogExcerpt(bounded(lines, budgetChars), Stream.concat(Stream.of("result.json", "case.log", "output.log").map(o.folder()::resolve).filter(Files::exists), logs.stream()).toList());
    }

    private static List<Line> ofCase(Path log, LogClock clock, int limit) {
        List<String> all = TextFile.tail(log, LOG_BYTES);
        var wanted = new TreeSet<Integer>();
        var told = new HashSet<String>();
        for (int i = 0; i < all.size(); i++)
            if (!failedCheck(all.get(i)).isEmpty() && told.add(failedCheck(all.get(i)))) addUpTo(limit, wanted, i - BEFORE_FAILURE, i + AFTER_FAILURE, all.size());
        addUpTo(limit, wanted, all.size() - LAST, all.size() - 1, all.size());
        addUpTo(limit, wanted, 0, FIRST - 1, all.size());
        for (Predicate<String> mark : MARKS) for (int i = 0; i < all.size(); i++) if (mark.test(all.get(i))) addUpTo(limit, wanted, i, i, all.size());
        if (all.size() <= limit) addUpTo(limit, wanted, 0, limit, all.size());
        List<Line> lines = new ArrayList<>();
        int next = 0;
        long atMs = 0;
        for (int i : wanted) {
            long previousMs = atMs;
            atMs = clock.atMs(all.get(i)).orElse(atMs);
            if (i > next) lines.add(Line.leftOut(i - next, log, previousMs, atMs));
            lines.add(new Line(atMs, CASE, clock.withoutTime(all.get(i)), failedCheck(all.get(i))));
            next = i + 1;
        }
        if (next < all.size()) lines.add(Line.leftOut(all.size() - next, log, atMs, clock.durationMs));
        return lines;
    }

    private static Predicate<String> begins(String word) { return line -> line.startsWith(word, LogClock.PREFIX); }

    private static void addUpTo(int limit, TreeSet<Integer> wanted, int from, int to, int size) {
        for (int i = Math.max(0, from); i <= Math.min(to, size - 1) && wanted.size() < limit; i++) wanted.add(i);
    }

    private static String failedCheck(String line) { return begins("FAILED ").test(line) ? line.substring(LogClock.PREFIX + 7).replaceFirst(":.*", "") : ""; }

    /** Lines before the first that tells its time have the time of that one; where none does, they stand at the end. */
    private static List<Line> ofNode(CaseOutcome o, Path log, LogClock ours, int limit) {
        List<String> last = TextFile.tail(log, o.good() ? NODE_BYTES : LOG_BYTES);
        LogClock clock = ours.of(last);
        long atMs = last.stream().flatMapToLong(l -> clock.atMs(l).stream()).findFirst().orElse(clock.durationMs);
        String source = log.getFileName().toString().replaceFirst("\\.log$", "");
        List<Line> lines = new ArrayList<>();
        for (String text : last) {
            atMs = Math.max(atMs, clock.atMs(text).orElse(atMs));
            lines.add(new Line(atMs, source, text, ""));
        }
        long failedMs = o.result().firstFailedMs();
        int before = (int) lines.stream().filter(l -> l.atMs() <= failedMs).count();
        var wanted = new TreeSet<Integer>();
        addUpTo(limit, wanted, before - limit / 2, before + AFTER_FAILURE, lines.size());
        for (int i = lines.size() - 1; i >= 0 && wanted.size() < limit; i--) wanted.add(i);
        List<Line> shown = new ArrayList<>();
        int next = 0;
        for (int i : wanted) {
            Line line = lines.get(i);
            if (i > next) shown.add(Line.leftOut(i - next, log, lines.get(next).atMs(), line.atMs()));
            shown.add(new Line(line.atMs(), source, clock.withoutTime(line.text()), ""));
            next = i + 1;
        }
        return shown;
    }

    /** The last few lines of each log up to a moment; a log that gives no times counts as a whole. */
    List<Line> leadingTo(long atMs, long endMs, int each) {
        var taken = new HashMap<String, Integer>();
        return lines.reversed().stream().filter(l -> !l.source().isEmpty() && l.failedCheck().isEmpty())
            .filter(l -> l.source().equals(CASE) ? l.atMs() < atMs : l.atMs() <= atMs || l.atMs() == endMs)
            .filter(l -> taken.merge(l.source(), 1, Integer::sum) <= each).toList().reversed();
    }

    /** Shortens lines rather than leaving them out. */
    private static List<Line> bounded(List<Line> lines, int budgetChars) {
        int perLine = Math.max(20, Math.min(Shown.LINE_CHARS, budgetChars / Math.max(1, lines.size())));
        return lines.stream().map(l -> new Line(l.atMs(), l.source(), Shown.cut(l.text(), perLine), l.failedCheck(), l.gap())).toList();
    }
}
