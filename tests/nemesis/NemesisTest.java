package nemesis;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import deploy.Deployment;
import driver.FaultModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.text.Json;
import nemesis.kinds.FaultKind;
import nemesis.kinds.FaultKinds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import search.FaultSchedule;
import search.ScheduleStep;
import systems.service.Service;
import systems.service.ServiceCluster;

@Tag("long")
class NemesisTest {
    @TempDir
    private Path folder;

    private Result run(String mode, String... flags) {
        List<String> all =
                Stream.concat(Stream.of("--timeout", "900"), Stream.of(flags)).toList();
        Result result = TestCase.run(
                folder,
                all,
                c -> Nemesis.of(c)
                        .faults("kill", "pause", "power-loss")
                        .each(run -> Journal.check(
                                c, Journal.service(c, mode).onLossyDisks().start(), run::applyTo)));
        assumeTrue(result.verdict() != Verdict.SKIP, result.reason());
        return result;
    }

    @Test
    void everyKindOfFaultHitsAService() throws IOException {
        List<String> flags = new ArrayList<>(EveryFault.twoReleases(folder, Journal.SCRIPT));
        flags.addAll(List.of("--timeout", "900"));
        EveryFault.assertPasses(TestCase.run(
                folder,
                flags,
                c -> Journal.check(
                        c,
                        Journal.service(c, "fsync")
                                .nodes(2)
                                .onLossyDisks()
                                .upgradable()
                                .start(),
                        it -> EveryFault.apply(c, it))));
    }

    @Test
    void aMissingFsyncIsShrunkToOnePowerLossAndReplayed() throws IOException {
        assertThat(run("lazy", "--seed", "1").verdict(), is(Verdict.FAIL));
        Path file = Files.copy(folder.resolve("999_test/schedule.json"), folder.resolve("kept.json"));
        assertThat(FaultSchedule.read(file).steps(), contains(ScheduleStep.parse("power-loss 1")));
        assertThat(run("lazy", "--schedule", file.toString()).reason(), containsString("journal.loses-nothing"));
        EveryFault.assertPasses(run("fsync", "--schedule", file.toString(), "--runs", "2"));
    }

    @Test
    void aFaultThatWasAskedForAndNeverHitIsNoPass() throws IOException {
        Result result = run("lazy", "--schedule", schedule(1, "slow-disk 1 200"));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(result.reason(), containsString("no slow disk hit the server"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1|destroy 1|choose from [kill, stop",
                "1|kill|write kill NODE",
                "1|kill one|whole numbers",
                "1|kill 2|has no effect",
                "1|resume 1|has no effect",
                "3|kill 1|is for 3 nodes",
                "1|power-loss 1|not started on lossy disks",
                "1|cut 1|nothing to cut",
                "1|upgrade 1|older release"
            })
    void aScheduleThatDoesNotFitIsExplainedBeforeAnyFault(int nodes, String step, String message) throws IOException {
        Result result = TestCase.run(
                folder,
                List.of("--schedule", schedule(nodes, step)),
                c -> Nemesis.of(c).each(run -> run.applyTo(idle(c, 1))));
        assertThat(result.reason(), containsString(message));
        assertThat(result.faults(), is(empty()));
    }

    @Test
    void aRunThatAppliesNothingIsAnError() {
        Result result = TestCase.run(folder, c -> Nemesis.of(c).each(_ -> c.check("nothing.holds", 1, is(1))));
        assertThat(result.verdict(), is(Verdict.ERROR));
    }

    @Test
    void aServerThatDoesNotComeBackIsShrunkWithoutStepsInTheResult() {
        Result result = TestCase.run(
                folder,
                List.of("--timeout", "900"),
                c -> Nemesis.of(c).faults("kill").each(run -> {
                    var service = Journal.service(c, "fsync")
                            .restartCommand(_ -> List.of("false"))
                            .start();
                    c.step("faults", () -> run.applyTo(service));
                }));
        assertThat(result.verdict(), is(Verdict.FAIL));
        assertThat(
                result.steps().stream()
                        .filter(step -> step.title().equals("faults"))
                        .count(),
                is(1L));
        assertThat(
                FaultSchedule.read(folder.resolve("999_test/schedule.json")).steps(),
                contains(ScheduleStep.of("kill", 1)));
    }

    @Test
    void noFurtherNodeGoesDownUntilCopiesAreRestored() throws IOException {
        Set<Integer> faultsAtRestores = new TreeSet<>();
        List<String> flags = List.of("--schedule", schedule(3, "kill 1", "kill 2", "restart 2", "restart 1", "kill 3"));
        Result result = TestCase.run(
                folder,
                flags,
                c -> Nemesis.of(c).each(run -> {
                    ServiceCluster cluster = idle(c, 3);
                    FaultModel.RestoreCheck atSecondCall =
                            _ -> !faultsAtRestores.add(c.faults().size());
                    cluster.deployment()
                            .tolerates(FaultModel.STANDARD.atMostDown(1).restoredWhen(atSecondCall));
                    run.applyTo(cluster);
                    c.check("faults.are-limited", c.faults().size(), is(2));
                }));
        EveryFault.assertPasses(result);
        assertThat(faultsAtRestores, contains(1, 2));
    }

    @Test
    void drawnFaultsDoNotOverlapBeyondTheFaultModel() {
        EveryFault.assertPasses(TestCase.run(folder, c -> {
            Deployment deployment = idle(c, 3).deployment();
            deployment.tolerates(FaultModel.STANDARD.atMostDown(1));
            var generator = new ScheduleGenerator(deployment, deployment.ids());
            var state = new ActiveFaults(deployment.ids());
            for (ScheduleStep step :
                    generator.draw(1, List.of(FaultKinds.named("kill")), 50).steps()) {
                state.take(step);
                c.check("one.is-down", state.undoSteps().size(), lessThanOrEqualTo(1));
            }
        }));
    }

    @Test
    void faultsAimAtARole() {
        Result result = TestCase.run(
                folder, c -> Nemesis.of(c).faults("kill").targeting("leader").each(run -> run.applyTo(idle(c, 4))));
        assertThat(
                result.faults().stream()
                        .map(Result.FaultResult::target)
                        .distinct()
                        .toList(),
                contains("node1"));
    }

    @Test
    void drawnSchedulesDependOnTheSeedHaveEachKindAndNoIdleStep() {
        List<FaultKind> kinds = Stream.of("kill", "stop", "pause", "clock-skew")
                .map(FaultKinds::named)
                .toList();
        EveryFault.assertPasses(TestCase.run(folder, c -> {
            Deployment deployment = idle(c, 3).deployment();
            for (int seed = 0; seed < 200; seed++) {
                var generator =
                        new ScheduleGenerator(deployment, deployment.ids().subList(0, 1 + seed % 3));
                FaultSchedule drawn = generator.draw(seed, kinds, kinds.size());
                c.check("seed.decides", generator.draw(seed, kinds, kinds.size()), is(drawn));
                c.check("steps.do-something", PendingSteps.RULES.withoutIdleSteps(drawn), is(drawn));
                c.check(
                        "kinds.take-turns",
                        PendingSteps.faultsOf(drawn).map(ActiveFaults::kindOf).toList(),
                        containsInAnyOrder(kinds.toArray()));
            }
        }));
    }

    private static ServiceCluster idle(Case c, int nodes) {
        return Service.of(c)
                .nodes("leader", 1)
                .nodes("follower", nodes - 1)
                .command(_ -> List.of("sleep", "900"))
                .ready(_ -> true)
                .start();
    }

    private String schedule(int nodes, String... steps) throws IOException {
        return Files.writeString(
                        folder.resolve("given.json"), Json.line(Map.of("nodes", nodes, "steps", List.of(steps))))
                .toString();
    }
}
