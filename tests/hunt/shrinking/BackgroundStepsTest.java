package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import hunt.clusters.Occurrence;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.finding.Story;
import hunt.finding.StoryEvent;
import hunt.steps.Script;
import hunt.steps.TakenStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kit.verdict.PassRule;
import org.junit.jupiter.api.Test;
import search.Choices;
import search.ScheduleStep;

/** Hundreds of faults in the background must neither hide the other faults nor stand in for them. */
class BackgroundStepsTest {
    private static final String GLITCH = "sim.delay 1 2 1 500";
    private static final String ONLY_GLITCHES = "only faults in the background hit the server";

    private static List<ScheduleStep> steps(String text) {
        return Stream.of(text.split("; ", -1)).map(ScheduleStep::parse).toList();
    }

    @Test
    void aGlitchBelongsToTheEpisodeOfItsWait() {
        String first = "kill 1; recover; " + GLITCH + "; optional sim.reset 2 1 1; await write";
        String second = GLITCH + "; cut 2";
        assertThat(Suspects.episodes(steps(first + "; " + second)), contains(steps(first), steps(second)));
    }

    @Test
    void theConsoleShowsTheOtherStepsOfALongRun() {
        Script script = Script.parse(steps("round; kill 1; " + (GLITCH + "; ").repeat(40) + "await write"));
        var occurrence = new Occurrence(RacyRuns.LOSS, "c1", script, Story.OF_CRASH_STATE, 0, 0, Map.of(), Map.of());
        List<String> lines = Reproduction.of(occurrence).shortSummary(0);
        assertThat(lines, hasItem("  kill 1"));
        assertThat(lines, hasItem(containsString("in the background, also in the case: 40")));
    }

    @Test
    void theWaitsOfALongRunDoNotHideItsFaults() {
        Script script = Script.parse(steps("round; kill 1; " + "await write; recover; ".repeat(9) + "cut 2; wait 5"));
        var occurrence = new Occurrence(RacyRuns.LOSS, "c1", script, Story.OF_CRASH_STATE, 0, 0, Map.of(), Map.of());
        List<String> lines = Reproduction.of(occurrence).summary(0);
        assertThat(
                lines.subList(1, lines.size()),
                contains("  round", "  kill 1", "  (18 steps that wait or recover)", "  cut 2", "  wait 5"));
    }

    @Test
    void aReportHasOnlyTheLastStepsOfAnUnshrunkRun() {
        Script script = Script.parse(steps("round; " + "cut 1; ".repeat(200) + "kill 2"));
        var occurrence = new Occurrence(RacyRuns.LOSS, "c1", script, Story.OF_CRASH_STATE, 0, 0, Map.of(), Map.of());
        List<String> lines = Reproduction.of(occurrence).summary(0);
        assertThat(lines, hasItem("  (162 earlier lines, with cut, are in the case)"));
        assertThat(lines, hasItem("  kill 2"));
    }

    @Test
    void aStoryKeepsADistantKillBesideManyNearGlitches() {
        List<StoryEvent> events = new ArrayList<>(
                Collections.nCopies(40, new StoryEvent(50, 100, List.of(2), StoryEvent.Kind.BACKGROUND_FAULT, GLITCH)));
        events.add(StoryEvent.at(1, List.of(1), StoryEvent.Kind.FAULT, "kill 1"));
        events.add(StoryEvent.at(100, List.of(), StoryEvent.Kind.FINDING, "found"));
        assertThat(new Story(List.of(1, 2), "UTC", 0, events).lines(), hasItem(containsString("kill 1")));
    }

    @Test
    void glitchesAloneAreNoEvidenceUnlessTheyWereAskedFor() {
        assertThat(gapAfterHitOf(GLITCH, List.of()), is(Optional.of(ONLY_GLITCHES)));
        assertThat(gapAfterHitOf(GLITCH, List.of("sim.delay")), is(Optional.empty()));
        assertThat(gapAfterHitOf("kill 1", List.of()), is(Optional.empty()));
    }

    @Test
    void faultsOutsideTheRoundsStillCount() {
        var coverage = new Coverage(new Pace());
        coverage.roundEnded(List.of(), Choices.fixed(Map.of()), true, Choices.fixed(Map.of()));
        PassRule rule = coverage.passRuleOfSearch(List.of());
        rule.faultHit("crash-state");
        assertThat(rule.gap(), is(Optional.empty()));
    }

    private static Optional<String> gapAfterHitOf(String step, List<String> asked) {
        var taken = new TakenStep(ScheduleStep.parse(step));
        taken.end(true);
        var coverage = new Coverage(new Pace());
        coverage.roundEnded(List.of(taken), Choices.fixed(Map.of()), true, Choices.fixed(Map.of()));
        return coverage.passRuleOfSearch(asked).gap();
    }
}
