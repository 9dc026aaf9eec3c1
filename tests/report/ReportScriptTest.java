package report;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import kit.ChildProcess;
import kit.Verdict;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script of report.html, in a real browser. */
class ReportScriptTest {
    /** Drags from 4.25 s back to 4.15 s, on an axis from 3 s to 8 s, and then shows all lines again. */
    private static final String DRAG = """
        <script>
        const plot = document.querySelector('.plot'), box = plot.getBoundingClientRect();
        const shown = () => [...document.querySelectorAll('.log p')].filter(p => p.offsetHeight).map(p => p.dataset.t);
        const all = shown().length;
        for (const [type, share] of [['pointerdown', .251], ['pointermove', .229], ['pointerup', .229]])
          plot.dispatchEvent(
            new PointerEvent(type, {bubbles: true, pointerId: 1, clientX: box.left + share * box.width}));
        const chosen = shown();
        document.querySelector('.span').click();
        document.body.textContent = `from ${chosen[0]} to ${chosen.at(-1)}, then ${all - shown().length} hidden`;
        </script>\
        """;

    @TempDir
    private Path temp;

    @Test
    void aSpanOfTheTimelineFiltersTheLogs() throws Exception {
        assumeTrue(OperatingSystem.onPath("chromium").isPresent(), "no chromium on the PATH");
        var run = new SampleRun(temp)
                .add("001_x", Verdict.FAIL, "x", SampleRun.missed("001/a.c", Verdict.FAIL, "GET /", "1", "2"));
        Path page = Files.writeString(
                temp.resolve("report.html"), HtmlReport.of(run.logs(900, "x").run()) + DRAG);
        var browser = ChildProcess.of(
                "chromium",
                "--headless",
                "--no-sandbox",
                "--host-resolver-rules=MAP * ~NOTFOUND",
                "--user-data-dir=" + temp.resolve("profile"),
                "--dump-dom",
                page.toUri().toString());
        assertThat(ChildProcess.run(browser).text(), containsString("from 4150 to 4220, then 0 hidden"));
    }
}
