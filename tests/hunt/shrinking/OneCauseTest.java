package hunt.shrinking;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import hunt.clusters.Findings;
import hunt.finding.Signature;
import hunt.runs.Order;
import hunt.runs.Run;
import hunt.steps.Script;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Finding;
import kit.Symptom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import search.ScheduleStep;

/** Findings are merged and split by the faults that they need. */
class OneCauseTest {
    private static final Trials.Limit LIMIT = new Trials.Limit(Duration.ofSeconds(1), 1000);

    /** A finding that each script with this fault shows. A full disk ends a run with another finding. */
    private record ComesWith(String fault) implements Trials {
        @Override
        public Shrinker.Subject shrinking(Duration budget) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Answer control(Script script, Limit limit) {
            List<String> names = script.body().stream().map(ScheduleStep::name).toList();
            return Answer.of(names.contains(fault), !names.contains("full-disk"));
        }
    }

    private static Script script(String steps) {
        return Script.ofLines(List.of(("round; " + steps).split("; ")));
    }

    private static SameCause.Subject finding(String check, Symptom symptom, String steps, String fault) {
        var first = new Finding("999/" + check, symptom, RacyRuns.LOSS.failure(), false);
        var group = new Findings.Group(check, first, Optional.empty(), "c1", 0, new AtomicInteger());
        return new SameCause.Subject(group, script(steps), new ComesWith(fault));
    }

    @ParameterizedTest
    @CsvSource({
        "data.is-kept, stop 2, stop, true",
        "data.is-kept, power-loss 1, power-loss, true",
        "data.is-kept, pause 1, pause, false",
        "data.is-kept, stop 1; stop 2; stop 3; stop 1; stop 2; stop 3, stop, false",
        "data.is-kept, kill 1; kill 2; kill 3; kill 1; kill 2; pause 3, kill, true",
        "data.is-kept, kill 1; kill 2; kill 3; kill 1; kill 2; full-disk 3, kill, true",
        "data.is-kept, kill 1; kill 2; kill 3; kill 1; kill 2; clock-step 1 5, clock-step, false",
        "data.is-whole, kill 2, kill, true",
        "data.is-whole, kill 2; clock-step 1 5, clock-step, false",
        "data.is-whole, wait 5, kill, false"
    })
    void aFindingIsASymptomOfOneThatNeedsAKill(String check, String steps, String fault, boolean isSame) {
        var earlier = finding("data.is-kept", Symptom.of("lost"), "kill 1", "kill");
        var later = finding(check, Symptom.of("other"), steps, fault);
        assertThat(new SameCause(earlier, later, LIMIT).holds(), is(isSame));
    }

    @ParameterizedTest
    @CsvSource({
        "clock-step 1 5, true",
        "kill 2; clock-step 1 5, false",
        "pause 1; clock-step 1 5, false",
        "kill 1; kill 2; kill 3; kill 1; kill 2; kill 3, false"
    })
    void aShrunkFindingWithFewerClassesOfFaultIsSimpler(String steps, boolean isSimpler) {
        var earlier = finding("data.is-kept", Symptom.of("lost"), "kill 1; clock-step 1 5", "clock-step");
        var later = finding("data.is-kept", Symptom.of("other"), steps, "clock-step");
        assertThat(new SameCause(earlier, later, LIMIT).isLaterSimpler(), is(isSimpler));
    }

    @Test
    void twoErrorsOfTheServerStayApart() {
        var earlier = finding("node.lives", Symptom.of("exit").causedBy("index out of range"), "kill 1", "kill");
        var later = finding("node.lives", Symptom.of("exit").causedBy("nil pointer"), "kill 1", "kill");
        assertThat(new SameCause(earlier, later, LIMIT).holds(), is(false));
    }

    private static List<String> secondCauses(Set<String> losingFaults, String shrunk, String repeat) {
        return secondCauses(losingFaults, shrunk, repeat, LIMIT);
    }

    private static List<String> secondCauses(
            Set<String> losingFaults, String shrunk, String repeat, Trials.Limit limit) {
        var runs = new RacyRuns(1);
        runs.losingFaults = losingFaults;
        Run run = runs.simulate(Order.of(script(repeat), 1));
        runs.repeats.add(new FailedRun(run, run.occurrences().getFirst()));
        new SeededTrials(runs, Signature.of(RacyRuns.LOSS), runs, 1).findSecondCause(script(shrunk), limit);
        assertThat(runs.kept.size(), is(runs.secondCauses.size()));
        return runs.secondCauses;
    }

    @Test
    void aSymptomThatComesWithoutTheNeededFaultHasASecondCause() {
        assertThat(
                secondCauses(Set.of("kill", "clock-step"), "kill 1", "kill 2; recover; clock-step 1 5"),
                contains("without a restart"));
    }

    @Test
    void aSecondCauseIsKeptIfOneRunTakesAllTheTimeOfAnExperiment() {
        var brief = new Trials.Limit(Duration.ofMillis(1), 1000);
        assertThat(
                secondCauses(Set.of("kill", "clock-step"), "kill 1", "kill 2; recover; clock-step 1 5", brief),
                contains("without a restart"));
    }

    @Test
    void aRepeatThatNeedsTheSameFaultHasNone() {
        assertThat(secondCauses(Set.of("kill"), "kill 1", "kill 2; recover; clock-step 1 5"), is(empty()));
    }

    @Test
    void aBugThatAnyOutageShowsHasNone() {
        assertThat(secondCauses(Set.of("kill", "pause"), "kill 1", "pause 2"), is(empty()));
    }
}
