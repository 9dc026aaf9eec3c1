package runner.report;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import cluster.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.OptionalLong;
import kit.Result;
import kit.Result.CheckResult;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.report.LogExcerpt.Line;

/** Logs on the clock of a case: times in several formats, the lines worth reading, never more than the limits. */
class LogExcerptTest {
    @TempDir Path temp;
    private final LogClock clock = new LogClock("2026-03-01T10:00:00.500Z", 10_000);

    private static String local(String instant, String pattern) { return DateTimeFormatter.ofPattern(pattern).withZone(ZoneId.systemDefault()).format(Instant.parse(instant)); }

    @Test void timesAreReadWhateverTheirFormat() {
        assertThat(clock.atMs(local("2026-03-01T10:00:02.250Z", "HH:mm:ss.SSS") + " INFO x"), is(OptionalLong.of(1750)));
        assertThat(clock.atMs("2026-03-01T10:00:02.250123Z  INFO x"), is(OptionalLong.of(1750)));
        assertThat(clock.atMs("\u001b[2m2026-03-01T12:00:02.250+02:00\u001b[0m x"), is(OptionalLong.of(1750)));
        assertThat(clock.atMs("[2026-03-01 10:00:02,250] INFO utc without saying so"), is(OptionalLong.of(1750)));
        assertThat(clock.withoutTime("2026-03-01T10:00:02.250123Z  INFO x"), is("INFO x"));
        for (String none : List.of("", "INFO x", "  at x.Y.z(Y.java:12:30:11)", "2026-03-02T10:00:02Z another day", "99:99:99 x")) assertThat(none, clock.atMs(none), is(OptionalLong.empty()));
        assertThat(clock.withoutTime("99:99:99 x"), is("99:99:99 x"));
    }

    @Test void theLogOfAHostIsShiftedByItsClock() {
        String line = "2026-03-01T11:00:02.250Z INFO x";
        assertThat(clock.of(List.of(line, Node.AHEAD + 3_600_100)).atMs(line), is(OptionalLong.of(1650)));
        assertThat(clock.of(List.of(line)).atMs(line), is(OptionalLong.empty()));
    }

    @Test void midnightMayLieBetween() {
        String start = java.time.LocalDate.of(2026, 3, 1).atTime(23, 59, 59).atZone(ZoneId.systemDefault()).toInstant().toString();
        assertThat(new LogClock(start, 10_000).atMs("00:00:02.000 x"), is(OptionalLong.of(3000)));
    }

    private LogExcerpt excerpt(Verdict verdict, String word, int budgetChars) throws Exception {
        var run = new SampleRun(temp).add("001_x", verdict, "x", SampleRun.missed("001/a.c", Verdict.FAIL, "GET /", "1", "2")).logs(900, word + " " + "y".repeat(400));
        return LogExcerpt.of(run.run().cases().getFirst(), budgetChars);
    }

    @Test void theLinesAroundAFailureAndTheEndsAreThereInOrderOfTime() throws Exception {
        LogExcerpt log = excerpt(Verdict.FAIL, "word", 1_000_000);
        List<Line> ofCase = log.lines().stream().filter(l -> l.source().equals(LogExcerpt.CASE)).toList();
        int failed = ofCase.stream().map(Line::failedCheck).toList().indexOf("001/a.c");
        assertThat(ofCase.get(failed).atMs(), is(4200L));
        assertThat("eight lines before it", ofCase.get(failed - 8).atMs(), is(4120L));
        assertThat(ofCase.getFirst().atMs(), is(0L));
        assertThat(ofCase.getLast().atMs(), is(8990L));
        assertThat(log.lines().stream().map(Line::atMs).toList(), is(log.lines().stream().map(Line::atMs).sorted().toList()));
        assertThat("what is left out is said", log.lines().stream().filter(l -> l.source().isEmpty()).map(Line::text).toList(), hasItem(containsString(" lines of case.log left out")));
        List<Long> ofNode = log.lines().stream().filter(l -> l.source().equals("n1")).map(Line::atMs).toList();
        assertThat(ofNode, hasSize(40));
        assertThat(ofNode.getLast(), is(9990L));
    }

    @Test void itIsBounded() throws Exception {
        assertThat(excerpt(Verdict.FAIL, "FAILED 001/a.d: ", 1_000_000).lines().stream().filter(l -> !l.source().isEmpty()).count(), is(200L));
        assertThat(excerpt(Verdict.PASS, "FAILED 001/a.d: ", 1_000_000).lines().stream().filter(l -> !l.source().isEmpty()).count(), is(60L));
        assertThat(excerpt(Verdict.FAIL, "word", 5_000).lines().stream().mapToInt(l -> l.text().length()).sum(), lessThan(8_000));
    }

    @Test void aCaseWithoutLogsHasNone() throws Exception {
        var run = new SampleRun(temp).add("001_x", Verdict.SKIP, "x");
        assertThat(LogExcerpt.of(run.run().cases().getFirst(), 1000).lines(), is(empty()));
    }

    @Test void timesOfEtcdAndRedisAreRead() {
        assertThat(clock.atMs("{\"level\":\"info\",\"ts\":\"2026-03-01T10:00:02.250Z\"}"), is(OptionalLong.of(1750)));
        assertThat(clock.atMs("4711:M 01 Mar 2026 10:00:02.250 * Ready"), is(OptionalLong.of(1750)));
    }

    @Test void linesOfANodeBeforeAnEarlyFailureAreKept() throws Exception {
        var failure = new Result.Failure("", List.of(), "1", "2", null, 4200L, null);
        var check = new CheckResult("001/a.c", Verdict.FAIL, 1, 1, 4200, List.of(failure));
        var run = new SampleRun(temp).add("001_x", Verdict.FAIL, "x", check).logs(900, "y".repeat(400)).run();
        var lines = LogExcerpt.of(run.cases().getFirst(), 100_000).leadingTo(4200, 8000, 2);
        assertThat(lines.stream().map(l -> l.source() + " " + l.atMs()).toList(),
            contains("case 4180", "case 4190", "n1 4190", "n1 4200"));
    }

    @Test void aLogWithoutTimesIsGivenNone() throws Exception {
        var o = new SampleRun(temp).add("001_x", Verdict.FAIL, "x").logs(1, "y").run().cases().getFirst();
        Files.writeString(o.folder().resolve("nodes/n1.log"), "listening\n");
        var lines = LogExcerpt.of(o, 1000).lines().stream().filter(l -> l.source().equals("n1"));
        assertThat(lines.map(l -> l.time(o.result().durationMs()) + l.text()).toList(), contains("–listening"));
    }
}
