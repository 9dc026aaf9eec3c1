package runner.report;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hunt.finding.Rate;
import hunt.finding.SavedFinding;
import hunt.finding.Signature;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.finding.WithoutProbes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.ChildProcess;
import kit.Symptom;
import kit.Verdict;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The script of report.html, in a real browser. */
class ReportScriptTest {
    /** Drags from 4.25 s back to 4.15 s, on an axis from 3 s to 8 s, and then shows all lines again. */
    private static final String DRAG = """
        <script>
        const plot = document.querySelector('.plot'), box = plot.getBoundingClientRect();
        const shown = () => [...document.querySelectorAll('.log p:not(.gap)')].filter(p => p.offsetHeight).map(p => p.dataset.t);
        const all = shown().length;
        for (const [type, share] of [['pointerdown', .251], ['pointermove', .229], ['pointerup', .229]])
          plot.dispatchEvent(
            new PointerEvent(type, {bubbles: true, pointerId: 1, clientX: box.left + share * box.width}));
        const chosen = shown();
        document.querySelector('.span').click();
        document.body.textContent = `from ${chosen[0]} to ${chosen.at(-1)}, then ${all - shown().length} hidden`;
        </script>\
        """;

    private static final String STORY = """
        <script>
        const plot = document.querySelector('.story .plot'), box = plot.getBoundingClientRect();
        const first = () => document.querySelector('.story .log p:not([hidden]) time').textContent;
        const count = selector => document.querySelectorAll(selector).length, root = document.documentElement;
        const opened = first();
        for (const [type, share] of [['pointerdown', .195], ['pointermove', .4], ['pointerup', .4]])
          plot.dispatchEvent(
            new PointerEvent(type, {bubbles: true, pointerId: 1, clientX: box.left + share * box.width}));
        parent.document.title = `${count('.story .names span')} lanes; opens at ${opened}; drag from ${first()}; `
          + `overflow ${root.scrollWidth - root.clientWidth}; injected ${count('img')}`;
        </script>
        """;

    @TempDir
    private Path temp;

    @Test
    void aSpanOfTheTimelineFiltersTheLogs() throws Exception {
        assumeTrue(OperatingSystem.onPath("chromium").isPresent(), "no chromium on the PATH");
        var run = new SampleRun(temp)
                .add("001_x", Verdict.FAIL, "x", SampleRun.missed("001/a.c", Verdict.FAIL, "GET /", "1", "2"));
        assertThat(
                render(HtmlReport.of(run.logs(900, "x").run()) + DRAG),
                containsString("from 4150 to 4220, then 0 hidden"));
    }

    @Test
    void aSpanWithoutExcerptsShowsWhereItsLinesAre() throws Exception {
        assumeTrue(OperatingSystem.onPath("chromium").isPresent(), "no chromium on the PATH");
        var run = new SampleRun(temp)
                .add("001_x", Verdict.FAIL, "x", SampleRun.missed("001/a.c", Verdict.FAIL, "GET /", "1", "2"));
        String script = """
            <script>
            choose(document.querySelector('.body'), 6000, 6100);
            document.body.textContent = [...document.querySelectorAll('.log p:not([hidden]) a')].map(a => a.text).sort();
            </script>\
            """;
        assertThat(render(HtmlReport.of(run.logs(900, "x").run()) + script), containsString("case.log,n1.log"));
    }

    /** The page is in a frame, since a headless window cannot be as narrow as a phone. */
    @ParameterizedTest
    @ValueSource(ints = {390, 1300})
    void theTimelineOfAHuntOpensAtItsFinding(int width) throws Exception {
        assumeTrue(OperatingSystem.onPath("chromium").isPresent(), "no chromium on the PATH");
        var run = new SampleRun(temp).add("001_x", Verdict.FAIL, "x");
        finding().write(temp.resolve("001_x"));
        String frame = "<iframe width=%s height=900 srcdoc=\"%s\"></iframe>"
                .formatted(width, Shown.html(HtmlReport.of(run.run()) + STORY));
        assertThat(
                render(frame),
                containsString("3 lanes; opens at 01:00:05.700; drag from 01:00:02.000; overflow 0; injected 0"));
    }

    private static SavedFinding finding() {
        long hour = 3_600_000;
        List<StoryEvent> events = new ArrayList<>();
        for (int ms = 0; ms < 10_000; ms += 100)
            events.add(StoryEvent.at(hour + ms, List.of(1), StoryEvent.Kind.LOG, "<img>" + "x".repeat(300)));
        for (StoryEvent.Kind kind : StoryEvent.Kind.values())
            events.add(
                    StoryEvent.at(hour + (kind == StoryEvent.Kind.FINDING ? 10_000 : 6000), List.of(2), kind, "<img>"));
        return new SavedFinding(
                1,
                "finding",
                new Signature("999/data.is-kept", Symptom.NONE, false),
                "<img>",
                "",
                new SavedFinding.Origin("001", "", "", List.of(), ""),
                new SavedFinding.Recipe(3, List.of(), List.of("<img>"), Rate.UNKNOWN, ""),
                new SavedFinding.Sighting(
                        "c1",
                        "",
                        "",
                        "<img>",
                        new Story(List.of(1, 2, 3), "UTC", hour, events),
                        false,
                        WithoutProbes.NOT_NEEDED));
    }

    private String render(String html) throws IOException {
        Path page = Files.writeString(temp.resolve("report.html"), html);
        var browser = ChildProcess.of(
                "chromium",
                "--headless",
                "--no-sandbox",
                "--host-resolver-rules=MAP * ~NOTFOUND",
                "--user-data-dir=" + temp.resolve("profile"),
                "--dump-dom",
                page.toUri().toString());
        return ChildProcess.run(browser).text();
    }
}
