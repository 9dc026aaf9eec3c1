package runner.report;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;

import hunt.finding.SavedFinding;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Verdict;
import kit.verdict.Blame;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import runner.RunResult;

/** A finding in its Markdown and in the HTML report. */
class FindingReportTest {

    private final Path folder;
    private final RunResult run;

    FindingReportTest(@TempDir Path temp) throws IOException {
        run = new SampleRun(temp).add("001_x", Verdict.FAIL, "x").run();
        folder = temp.resolve("001_x");
    }

    private SavedFinding save(String sightingFields) throws IOException {
        String text = """
            {"format": 1, "name": "finding", "title": "001/it.runs", "symptom": "it.runs",
             "origin": {"hunt": "001", "target": "mine", "release": "v2", "flags": [], "foundCase": "found_x.java"},
             "recipe": {"nodes": 1, "steps": [], "summary": [], "rate": {"failures": 0, "attempts": 0}, "diskModel": ""},
             "sighting": {%s "cluster": "c7", "check": "001/it.runs", "expected": "it runs", "counterexample": "it exited",
               "story": {"nodes": [1], "zone": "UTC", "roundMs": 0,
                 "events": [{"atMs": 1, "untilMs": 1, "nodes": [], "kind": "FINDING", "text": "found"}]}}}
            """.formatted(sightingFields);
        return SavedFinding.read(Files.writeString(folder.resolve("finding.json"), text));
    }

    private String markdown(SavedFinding finding) {
        return new FindingReport(run.cases().getFirst(), finding, "1").markdown(List.of());
    }

    @Test
    void itNamesTheReleaseAndTheCommand() throws IOException {
        assertThat(markdown(save("")), allOf(startsWith("# mine (v2): "), containsString("casebook found_x.java\n")));
    }

    @Test
    void itsTitleHasNoMasksAndIsShort() throws IOException {
        save("");
        Path file = folder.resolve("finding.json");
        String title = "001/it.runs (panic: #/#/# # index " + "long ".repeat(60) + ")";
        Files.writeString(file, Files.readString(file).replaceFirst("001/it.runs", title));
        String first = markdown(SavedFinding.read(file)).lines().findFirst().orElseThrow();
        assertThat(first, allOf(containsString("panic: … index"), endsWith("…")));
    }

    @Test
    void theTitleOfAnExitSaysThatANodeExited() throws IOException {
        save("");
        Path file = folder.resolve("finding.json");
        String check = "001/" + Blame.CRASHED;
        String text = Files.readString(file).replace("001/it.runs", check);
        Files.writeString(file, text.replaceFirst(check, check + " (code 1: crc error)"));
        assertThat(markdown(SavedFinding.read(file)), startsWith("# mine (v2): a node exited with code 1: crc error"));
    }

    @Test
    void itsTitleSaysWhatHappenedAndItsCauseFollowsTheSteps() throws IOException {
        save("");
        Path file = folder.resolve("finding.json");
        String withCause = "\"cause\": [\"fix: an fsync\"], \"summary\"";
        Files.writeString(file, Files.readString(file).replace("\"summary\"", withCause));
        assertThat(
                markdown(SavedFinding.read(file)),
                stringContainsInOrder(
                        "# mine (v2): it exited\n", "To reproduce", "## Cause", "fix: an fsync", "mermaid"));
        assertThat(HtmlReport.of(run), stringContainsInOrder(">it exited<", "Expected: it runs.", "fix: an fsync"));
    }

    @Test
    void aServersTextStaysTextInTheDiagram() {
        var event = StoryEvent.at(1, List.of(2, 1), StoryEvent.Kind.MESSAGE, "a;\n```<b>");
        var end = StoryEvent.at(2, List.of(), StoryEvent.Kind.FINDING, "found");
        String diagram =
                new SequenceDiagram(new Story(List.of(1, 2), "UTC", 0, List.of(event, event, end))).asMermaid();
        assertThat(diagram, containsString("n2->>n1: 00:00:00.001 2× a#59;#10;#96;#96;#96;#60;b#62;\n"));
    }

    @Test
    void aDiagramShowsOnlyTheReadablePartsOfAMessage() {
        var event = StoryEvent.at(1, List.of(2, 1), StoryEvent.Kind.MESSAGE, "9 bytes: \\00\\8fvote\\0d\\0a");
        var end = StoryEvent.at(2, List.of(), StoryEvent.Kind.FINDING, "found");
        String diagram = new SequenceDiagram(new Story(List.of(1, 2), "UTC", 0, List.of(event, end))).asMermaid();
        assertThat(diagram, containsString(" 9 bytes: ·vote·\n"));
    }

    @Test
    void aCrashThatNeededProbesIsNoBrokenGuarantee() throws IOException {
        assertThat(
                markdown(save("\"withoutProbes\": \"GONE\",")),
                allOf(startsWith("# Unconfirmed"), containsString("--no-probes"), not(containsString("Broken"))));
        assertThat(HtmlReport.of(run), containsString("--no-probes"));
    }

    @Test
    void thePageOffersAReplayInPlaceOfANewHunt() throws IOException {
        save("");
        assertThat(HtmlReport.of(run), allOf(containsString(" replay "), not(containsString("x.java --seed 42"))));
    }

    @Test
    void thePageSaysWhichOccurrenceIsFromAReplay() throws IOException {
        save("\"fromReplay\": true,");
        assertThat(HtmlReport.of(run), containsString("from a replay of these steps, with the files c7-*"));
    }

    @Test
    void theChartBeginsWithTheFirstRequest() throws IOException {
        Files.writeString(folder.resolve("hunt.json"), """
            {"slices": {"sliceMs": 200, "right": [0, 0, 0, 5], "wrong": [0, 0, 1, 0], "faults": ["", "", "", "kill"]}}
            """);
        assertThat(HuntSection.of(folder), containsString("<rect x=\"50.00%\" width=\"50.00%\""));
    }
}
