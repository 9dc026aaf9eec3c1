package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import hunt.finding.Rate;
import hunt.finding.Signature;
import hunt.finding.StoryEvent;
import hunt.runs.Order;
import hunt.steps.Script;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import search.ScheduleStep;

class ExactShrinkingTest {
    private static final String NOISE = "kill 3; recover; await write; ".repeat(40);
    private static final Script LONG = script(NOISE + "cut 1; pause 2; recover; " + NOISE);
    private static final int AMPLE_RUNS = 20_000;

    private Reproduction result;

    private static Script script(String steps) {
        return Script.parse(
                Stream.of(steps.split("; ")).map(ScheduleStep::parse).toList());
    }

    private void shrink(RacyRuns runs, int budgetInRuns) {
        shrink(runs, LONG, budgetInRuns);
    }

    private void shrink(RacyRuns runs, Script script, int budgetInRuns) {
        runs.saved = Stream.iterate(0, seed -> seed + 1)
                .map(seed -> runs.simulate(Order.of(script, seed)))
                .filter(run -> !run.occurrences().isEmpty())
                .findFirst()
                .orElseThrow();
        var trials = new SeededTrials(runs, Signature.of(RacyRuns.LOSS), runs, 1);
        result = new Shrinker(trials.shrinking(Duration.ofMillis(budgetInRuns)), Set.of()).run();
    }

    private void assertOneFailingRunIsKept(RacyRuns runs) {
        assertThat(runs.kept, contains(runs.saved.name()));
        assertThat(runs.simulate(runs.saved.order()).occurrences(), hasSize(1));
    }

    @Test
    void aRareRaceAmongEightyFaultsShrinksToItsOwnAndIsLocated() {
        var runs = new RacyRuns(100);
        shrink(runs, AMPLE_RUNS);
        assertOneFailingRunIsKept(runs);
        assertThat(result.script(), is(script("cut 1; pause 2")));
        assertThat(
                result.remarks(),
                hasItem("inevitable by 00:00:00.238: 8 of 8 branches from there failed, and 0 of 8 from 1 ms earlier"));
        assertThat(result.occurrence().story().of(StoryEvent.Kind.MESSAGE), hasSize(1));
    }

    @Test
    void theCauseIsTheFaultWithoutWhichTheRunPassesAndWhatFollowsFromIt() {
        shrink(new RacyRuns(3), AMPLE_RUNS);
        assertThat(
                result.cause(),
                contains(
                        startsWith("cause: without `pause 2` at 00:00:00.200, the run passes"),
                        is("only in the failing run:"),
                        is("  00:00:00.200  n2 deletes log-7")));
    }

    @Test
    void aFailureUnderEverySeedHasNoDecisiveMoment() {
        shrink(new RacyRuns(1), AMPLE_RUNS);
        assertThat(result.rate(), is(new Rate(10, 10)));
        assertThat(result.remarks(), hasItem("from before the first step, 8 of 8 branches failed"));
        assertThat(result.occurrence().story().of(StoryEvent.Kind.DECISIVE), hasSize(0));
    }

    @Test
    void aRaceThatNoOtherSeedShowsLosesItsTailWithinTheBudget() {
        var runs = new RacyRuns(1000);
        shrink(runs, 120);
        assertOneFailingRunIsKept(runs);
        assertThat(runs.elapsedMs(), lessThanOrEqualTo(123L));
        assertThat(result.remarks(), hasItem(startsWith("faults in the saved run: 42, at first 82")));
        assertThat(result.remarks(), hasItem(containsString("--shrink-minutes")));
        assertThat(result.remarks(), not(hasItem(startsWith("inevitable"))));
    }

    @Test
    void aRareFailureThatKeepsItsDrawsLosesItsEarlierFaults() {
        var runs = new RacyRuns(1000);
        runs.ignoresTime = true;
        shrink(runs, 400);
        assertOneFailingRunIsKept(runs);
        assertThat(result.remarks(), hasItem(startsWith("faults in the saved run: 2, at first 82")));
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 18, 40})
    void anInterruptLeavesOneFailingRun(int afterRuns) {
        var runs = new RacyRuns(3);
        runs.interruptedAt = afterRuns;
        assertThrows(CancellationException.class, () -> shrink(runs, AMPLE_RUNS));
        assertOneFailingRunIsKept(runs);
    }

    @Test
    void hundredsOfBackgroundFaultsGoWithinAFewRuns() {
        String background = "sim.delay 1 2 1 500; optional sim.reset 2 1 1; sim.starve 1 3 500; ".repeat(100);
        shrink(new RacyRuns(1), script(background + "cut 1; pause 2"), 45);
        assertThat(result.script(), is(script("cut 1; pause 2")));
    }

    @Test
    void backgroundFaultsDoNotShortenAnExcerpt() {
        Script whole = script("kill 1; recover; cut 2; sim.delay 1 3 1 500; sim.reset 3 1 1; await write");
        assertThat(
                Excerpts.around(whole, 6).getFirst(),
                is(script("cut 2; sim.delay 1 3 1 500; sim.reset 3 1 1; await write")));
    }

    @Test
    void anExcerptKeepsItsTriggerAndThePreemptionsInForce() {
        Script whole =
                script("sim.preempt all 64@1 90; kill 1; recover; sim.when sync 2 any 1 50; kill same; wait 5; cut 3");
        assertThat(
                Excerpts.around(Excerpts.preemptingAt(whole, List.of("a", "b")), 5)
                        .getFirst(),
                is(script("sim.preempt all a|b 90; sim.when sync 2 any 1 50; kill same; wait 5")));
    }
}
