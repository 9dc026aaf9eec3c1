package runner.report;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import history.Drawing;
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
import kit.Result;
import kit.Symptom;
import kit.Verdict;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeEach;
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

    /** Helpers for the scripts of {@link #evaluate}. */
    private static final String HELPERS = """
        const one = selector => document.querySelector(selector);
        const all = selector => [...document.querySelectorAll(selector)];
        const box = selector => one(selector).getBoundingClientRect();
        const visible = selector => all(selector).filter(element => element.checkVisibility());
        const labelled = text => all('button, label').find(element => element.textContent === text);
        const press = key => document.activeElement.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
        const click = selector => one(selector).dispatchEvent(new MouseEvent('click', {bubbles: true}));
        const inView = (line, log) => box(line).top >= box(log).top && box(line).bottom <= box(log).bottom;
        const share = (selector, side) => Math.round(100 * (box(selector)[side] - box('.plot').left) / box('.plot').width);
        """;

    private static final long HOUR_MS = 3_600_000;

    @TempDir
    private Path temp;

    @BeforeEach
    void needsABrowser() {
        assumeTrue(OperatingSystem.onPath("chromium").isPresent(), "no chromium on the PATH");
    }

    @Test
    void aSpanOfTheTimelineFiltersTheLogs() throws Exception {
        var run = new SampleRun(temp)
                .add("001_x", Verdict.FAIL, "x", SampleRun.missed("001/a.c", Verdict.FAIL, "GET /", "1", "2"));
        assertThat(
                render(HtmlReport.of(run.logs(900, "x").run()) + DRAG),
                containsString("from 4150 to 4220, then 0 hidden"));
    }

    @Test
    void aSpanWithoutExcerptsShowsWhereItsLinesAre() throws Exception {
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
        var run = new SampleRun(temp).add("001_x", Verdict.FAIL, "x");
        finding().write(temp.resolve("001_x"));
        String frame = "<iframe width=%s height=900 srcdoc=\"%s\"></iframe>"
                .formatted(width, Shown.html(HtmlReport.of(run.run()) + STORY));
        assertThat(
                render(frame),
                containsString("3 lanes; opens at 01:00:05.700; drag from 01:00:02.000; overflow 0; injected 0"));
    }

    @Test
    void aLoadShowsItsThroughputItsGoalsAndItsFile() throws Exception {
        String script = """
            return [one('.throughput')?.textContent, ...all('.goals li').map(goal => goal.textContent),
              one('a[href$="load-mix.json"]')?.getAttribute('href')].join('|');
            """;
        assertThat(
                evaluate(withLoad(), 1300, script),
                is("Throughput: 55.5 correct responses/s, without the warm-up|PASS steady"
                        + "|FAIL during <p99<50ms is missed: 1000.00 ms>|001_x/load-mix.json"));
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 640})
    void aNarrowPageKeepsItsTablesLogLinesAndArrowheads(int width) throws Exception {
        SampleRun run = withLoad().logs(20, "x");
        Files.writeString(
                temp.resolve("001_x/picture-1.html"),
                "<figure class=\"txn\">" + Drawing.STYLE
                        + "<svg><path class=\"head\" d=\"M4 8l8 -4v8z\"/></svg></figure>");
        String script = """
            const root = document.documentElement, table = one('.latencies');
            return `overflow ${root.scrollWidth - root.clientWidth + table.scrollWidth - table.clientWidth}; `
              + `arrowhead ${box('.txn .head').width}; `
              + `node beside its message ${Math.abs(box('.log b').top - box('.log span').top) < 5}`;
            """;
        assertThat(evaluate(run, width, script), is("overflow 0; arrowhead 8; node beside its message true"));
    }

    @Test
    void aBarOfTheRunStripReopensItsCase() throws Exception {
        String script = """
            location.hash = '#002';
            follow();
            one('[id="002"]').open = false;
            click('.strip a[href="#002"]');
            return one('[id="002"]').open;
            """;
        assertThat(evaluate(failedCases(2), 1300, script), is("true"));
    }

    @Test
    void theCounterAgreesWithTheCasesAfterALinkToAHiddenOne() throws Exception {
        String script = """
            one('#find').value = '001_x';
            filter();
            location.hash = '#002';
            follow();
            return visible('.case').length + ' shown, ' + one('#shown').textContent;
            """;
        assertThat(evaluate(failedCases(2), 1300, script), is("2 shown, 2 cases"));
    }

    @Test
    void theKeysMoveOnFromTheCaseThatIsBeingRead() throws Exception {
        String script = """
            const next = () => { press('j'); return document.activeElement.closest('.case').id; };
            one('[id="002"] .copy').focus();
            const afterFocus = next();
            document.activeElement.blur();
            one('[id="004"] .timeline').scrollIntoView();
            return afterFocus + ' ' + next();
            """;
        assertThat(evaluate(failedCases(8), 1300, script), is("003 005"));
    }

    @ParameterizedTest
    @ValueSource(ints = {390, 1300})
    void theFocusStaysBelowTheFilterBar(int width) throws Exception {
        String script = """
            scrollBy(0, box('[id="003"]').top - 5);
            one('[id="003"] > summary').focus();
            return document.activeElement.getBoundingClientRect().top >= box('.filter').bottom - 1;
            """;
        assertThat(evaluate(failedCases(8), width, script), is("true"));
    }

    @Test
    void theHeaderHasTheSeedOfASingleCaseAndTheReleaseOfAFinding() throws Exception {
        assertThat(evaluate(failedCases(1), 1300, "return one('header code').textContent;"), endsWith("--seed 42"));
        assertThat(
                evaluate(withFinding(stall()), 1300, "return one('.facts').textContent;"),
                containsString("release 3.5.2 <img>"));
    }

    @Test
    void aFindingBeginsWithItsStepsAndShowsTheShrunkOccurrence() throws Exception {
        String script = """
            const steps = one('.recipe'), red = visible('.reason, .got').map(box => box.textContent.split('\\n')[0]);
            return `${steps.textContent.split('\\n')[0]}; scrolls ${steps.scrollHeight > steps.clientHeight}; red ${red}`;
            """;
        assertThat(evaluate(withFinding(stall()), 1300, script), is("power-loss 2; scrolls false; red n2 exited"));
    }

    @Test
    void aFindingNamesTheArgumentsOfItsFaults() throws Exception {
        assertThat(
                evaluate(withFinding(stall()), 1300, "return all('.forms code').map(form => form.textContent);"),
                is("kill-at NODE FUNCTION CALL MS"));
    }

    @Test
    void aStoryOpensAtTheDamageAndNotAtLaterPolls() throws Exception {
        String script = """
            all('.story .log p').find(line => line.textContent.includes('damaged')).id = 'damage';
            return inView('#damage', '.story .log');
            """;
        assertThat(evaluate(withFinding(stall()), 1300, script), is("true"));
    }

    @Test
    void aLongStoryOpensZoomedInOnItsDecisiveMoment() throws Exception {
        List<StoryEvent> events = new ArrayList<>(stall());
        events.add(StoryEvent.at(HOUR_MS + 2000, List.of(), StoryEvent.Kind.DECISIVE, "inevitable"));
        events.add(StoryEvent.at(HOUR_MS + 600_000, List.of(), StoryEvent.Kind.FINDING, "found"));
        String script = "return share('.tick.decisive', 'left') + ' ' + share('.chosen', 'left');";
        assertThat(evaluate(withFinding(events), 1300, script), is("50 40"));
    }

    @Test
    void theLogOfAStoryIsFilteredByNodeAndByTime() throws Exception {
        String script = """
            const sources = () => [...new Set(visible('.story .log b').map(source => source.textContent))].sort();
            labelled('n2')?.click();
            const ofNode = sources();
            choose(one('.story'), 3_600_000, 3_601_000);
            const note = getComputedStyle(one('.story .log'), '::after').content;
            return `${ofNode}; ${visible('.story .log p').length}; ${note}`;
            """;
        assertThat(evaluate(withFinding(stall()), 1300, script), is(",n2; 0; \"No line matches the filters.\""));
    }

    @Test
    void theLogOfACaseIsFilteredByNodeUntilALinkNeedsAllLines() throws Exception {
        String script = """
            const sources = () => [...new Set(visible('.log b, .log a').map(source => source.textContent))].sort();
            labelled('n1')?.click();
            const ofNode = sources();
            click('.check h3 a');
            return `${ofNode}; ${sources()}`;
            """;
        assertThat(evaluate(failedCases(1).logs(900, "x"), 1300, script), is("n1,n1.log; case,case.log,n1,n1.log"));
    }

    /** The pause lasts from 4 s to 5.5 s, on an axis from 3 s to 8 s. */
    @Test
    void theTimelineZoomsToTheChosenSpanAndBack() throws Exception {
        String script = """
            const pause = () => share('.paused rect', 'left') + '-' + share('.paused rect', 'right');
            choose(one('.body'), 3800, 4800);
            labelled('Zoom in')?.click();
            const zoomed = `${pause()} from ${one('.grid text').textContent}, ${visible('.fault rect').length} fault`;
            labelled('Whole timeline')?.click();
            return `${zoomed}; ${pause()}`;
            """;
        assertThat(evaluate(failedCases(1), 1300, script), is("20-100 from 3.8 s, 1 fault; 20-50"));
    }

    private SampleRun failedCases(int count) throws IOException {
        var run = new SampleRun(temp);
        for (int i = 1; i <= count; i++) {
            String check = "00" + i + "/a.c";
            run.add("00" + i + "_x", Verdict.FAIL, check, SampleRun.missed(check, Verdict.FAIL, "GET /", "1", "2"));
        }
        return run;
    }

    private SampleRun withLoad() throws IOException {
        var miss = new Result.Failure("", List.of(), "none", "<p99<50ms is missed: 1000.00 ms>", "picture-1.html");
        var missed = new Result.CheckResult("001/during.goals-are-kept", Verdict.FAIL, 1, 1, 4200, List.of(miss));
        var run = new SampleRun(temp)
                .add("001_x", Verdict.FAIL, "x", SampleRun.passed("001/steady.goals-are-kept"), missed);
        Files.writeString(temp.resolve("001_x/load-mix.json"), LoadSectionTest.LOAD.formatted(""));
        return run;
    }

    private SampleRun withFinding(List<StoryEvent> events) throws IOException {
        SampleRun run = failedCases(1);
        finding(
                        events,
                        List.of("power-loss 2", "  optional kill-at 1 save 1 150", "recover"),
                        "n2 exited" + "\nbanner".repeat(40),
                        true)
                .write(temp.resolve("001_x"));
        return run;
    }

    @Test
    void theSequenceDiagramHasArrowsBetweenItsNodesAndThePassingRunOnRequest() throws IOException {
        var run = new SampleRun(temp).add("001_x", Verdict.FAIL, "x");
        List<StoryEvent> events = new ArrayList<>(stall());
        events.add(StoryEvent.at(HOUR_MS + 2001, List.of(3, 1), StoryEvent.Kind.MESSAGE, "<img> vote"));
        events.add(StoryEvent.at(HOUR_MS + 2002, List.of(1), StoryEvent.Kind.MESSAGE, "a poll by Casebook"));
        events.add(StoryEvent.at(HOUR_MS + 2003, List.of(1, 2), StoryEvent.Kind.PASSING_MESSAGE, "append"));
        finding(events, List.of(), "", false).write(temp.resolve("001_x"));
        String script = """
            const middle = node => Math.round((b => b.left + b.right)(all('.sequence b')[node - 1].getBoundingClientRect()) / 2);
            const arrows = () => visible('.sequence .arrow').map(arrow => arrow.textContent).join('|');
            const before = arrows(), arrow = box('.leftward');
            const onLines = Math.abs(arrow.left - middle(1)) < 2 && Math.abs(arrow.right - middle(3)) < 2;
            one('.sequences summary').click();
            const root = document.documentElement;
            return `${onLines} ${before.length} ${visible('.arrow').length} ${all('img').length} ${root.scrollWidth - root.clientWidth}`;
            """;
        for (int width : List.of(1200, 400)) assertThat(evaluate(run, width, script), is("true 10 2 0 0"));
    }

    /** A power loss damages a file of n2. Then n1 logs without pause, and the status of n2 is polled. */
    private static List<StoryEvent> stall() {
        List<StoryEvent> events = new ArrayList<>();
        for (int ms = 0; ms < 10_000; ms += 50)
            events.add(StoryEvent.at(HOUR_MS + ms, List.of(1), StoryEvent.Kind.LOG, "heartbeat"));
        events.add(StoryEvent.at(HOUR_MS + 2000, List.of(2), StoryEvent.Kind.FAULT, "power-loss 2"));
        events.add(StoryEvent.at(HOUR_MS + 2010, List.of(2), StoryEvent.Kind.DISK, "damaged wal"));
        events.add(StoryEvent.at(HOUR_MS + 9000, List.of(2), StoryEvent.Kind.OPERATION, "GET /status"));
        events.add(StoryEvent.at(HOUR_MS + 10_000, List.of(), StoryEvent.Kind.FINDING, "found"));
        return events;
    }

    private static SavedFinding finding() {
        List<StoryEvent> events = new ArrayList<>();
        for (int ms = 0; ms < 10_000; ms += 100)
            events.add(StoryEvent.at(HOUR_MS + ms, List.of(1), StoryEvent.Kind.LOG, "<img>" + "x".repeat(300)));
        for (StoryEvent.Kind kind : StoryEvent.Kind.values())
            events.add(StoryEvent.at(
                    HOUR_MS + (kind == StoryEvent.Kind.FINDING ? 10_000 : 6000), List.of(2), kind, "<img>"));
        return finding(events, List.of("<img>"), "<img>", false);
    }

    private static SavedFinding finding(List<StoryEvent> events, List<String> steps, String got, boolean fromReplay) {
        return new SavedFinding(
                1,
                "finding",
                new Signature("999/data.is-kept", Symptom.NONE, false),
                "<img>",
                "",
                new SavedFinding.Origin("001", "", "3.5.2 <img>", List.of(), ""),
                new SavedFinding.Recipe(3, List.of(), steps, List.of(), Rate.UNKNOWN, ""),
                new SavedFinding.Sighting(
                        "c1",
                        "",
                        "",
                        got,
                        new Story(List.of(1, 2, 3), "UTC", HOUR_MS, events),
                        fromReplay,
                        WithoutProbes.NOT_NEEDED));
    }

    /** Returns the result of a function body that runs in the page, in a frame of this width. */
    private String evaluate(SampleRun run, int width, String body) throws IOException {
        String script = """
            <script>{
            %s
            try { parent.document.title = (() => { %s })(); } catch (error) { parent.document.title = error; }
            }</script>
            """.formatted(HELPERS, body);
        Files.writeString(temp.resolve("framed.html"), HtmlReport.of(run.run()) + script);
        String frame = "<iframe width=%s height=900 src=framed.html></iframe>".formatted(width);
        return StringUtils.substringBetween(render(frame), "<title>", "</title>")
                .replace("&lt;", "<")
                .replace("&gt;", ">");
    }

    private String render(String html) throws IOException {
        Path page = Files.writeString(temp.resolve("report.html"), html);
        var browser = ChildProcess.of(
                "chromium",
                "--headless",
                "--no-sandbox",
                "--allow-file-access-from-files",
                "--host-resolver-rules=MAP * ~NOTFOUND",
                "--user-data-dir=" + temp.resolve("profile"),
                "--dump-dom",
                page.toUri().toString());
        return ChildProcess.run(browser).text();
    }
}
