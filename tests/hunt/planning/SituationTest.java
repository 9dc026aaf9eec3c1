package hunt.planning;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import fault.kinds.FaultKinds;
import hunt.FakeHunt;
import hunt.FakeReplicas;
import hunt.clusters.Clusters;
import hunt.clusters.Findings;
import hunt.coverage.Coverage;
import hunt.coverage.Pace;
import hunt.execution.RoundPlan;
import hunt.execution.Trace;
import hunt.signals.ClusterLogs;
import hunt.steps.Script;
import hunt.steps.StepSyntax;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Case;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import search.Choices;
import search.Dice;
import search.ScheduleStep;

@Tag("long")
class SituationTest {
    private final FakeHunt hunt;

    SituationTest(@TempDir Path folder) {
        hunt = new FakeHunt(folder);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void episodesAreValidAndSurviveTheirFile(int nodes) {
        Result result = hunt.run("", c -> {
            var target = new FakeReplicas(c, nodes, FakeReplicas.Defect.NONE);
            var pace = new Pace();
            pace.addFailover(FaultKinds.named("kill"), 200);
            var dice = new Dice(1);
            var swarm = new Swarm(dice);
            List<String> names = List.of(
                    "kill",
                    "stop",
                    "pause",
                    "cut",
                    "throttle",
                    "latency",
                    "slow-disk",
                    "power-loss",
                    "power-loss-at",
                    "kill-at",
                    "delay-at",
                    "compact");
            for (int i = 0; i < 100; i++) {
                var scene = new Scene(target, Choices.drawn(Map.of(), 1, i).subset("faults", names), pace);
                for (Situation situation : Situation.possibleIn(scene)) {
                    List<ScheduleStep> steps =
                            situation.provoke(new StepWriter(dice, scene, swarm.forEpisode(scene, situation)));
                    checkSteps(c, scene, steps);
                }
            }
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    private static void checkSteps(Case c, Scene scene, List<ScheduleStep> steps) {
        steps.forEach(new StepSyntax(scene.target())::requireForm);
        var script = new Script(Map.of("a", "b=c"), List.of(new Script.Part(Map.of("d", "e,f"), steps)));
        c.check("faults.are-allowed", scene.names().containsAll(StepSyntax.faultsOf(steps)), is(true));
        c.check("script.is-kept", Script.parse(script.steps()), is(script));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "wait 1|[]",
                "kill 3; await write|[any-fault]",
                "kill all|[any-fault, all-nodes-fail]",
                "kill leader; await write|[any-fault, failover]",
                "kill 3; expect write|[any-fault, minority-stays-down]",
                "pause 3; compact 3; await actions|[any-fault, action-on-absent-node]",
                "compact 1; await actions; kill 3|[any-fault, crash-after-action]"
            })
    void aWitnessSeesOnlyWhatHappened(String steps, String expected) {
        List<Situation> seen = new ArrayList<>();
        run(
                0,
                steps + "; recover",
                new Pace(),
                trace -> seen.addAll(Stream.of(Situation.values())
                        .filter(it -> it.isWitnessedBy(trace))
                        .toList()));
        assertThat(seen.toString(), is(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "NODES_RETURN_IN_TURN, 1, kill 3; await write; kill 2; kill 1; recover 3; recover 2, true",
        "NODES_RETURN_IN_TURN, 1, kill 3; await write; kill 2; kill 1, false",
        "TERMS_WITHOUT_REQUESTS, 2, silence; kill leader; await leader; recover, true",
        "TERMS_WITHOUT_REQUESTS, 2, idle; kill leader; await leader; recover, false",
        "ONE_NODE_WORN, 16, kill 3; recover, true",
        "ONE_NODE_WORN, 8, kill 3; recover; kill 2; recover, false"
    })
    void anExtremeCountsOnlyIfItIsReached(Situation situation, int times, String steps, boolean counts) {
        List<Boolean> seen = new ArrayList<>();
        run(0, (steps + "; ").repeat(times) + "recover", new Pace(), it -> seen.add(situation.isWitnessedBy(it)));
        assertThat(seen, contains(counts));
    }

    @Test
    void aBacklogExceedsADrawnThreshold() {
        List<Integer> writes = new ArrayList<>();
        hunt.run("--choose snapshot-entries=300", c -> {
            var target = new FakeReplicas(c, 3, FakeReplicas.Defect.NONE);
            var _ = target.deployment().choices().choose("snapshot-entries", 10, 300);
            var out = new StepWriter(new Dice(1), new Scene(target, List.of("kill"), new Pace()), "kill");
            Situation.BACKLOG_OF_MANY_CLIENTS.provoke(out).stream()
                    .filter(step -> step.arguments().contains("clients"))
                    .forEach(step -> writes.add(step.number(0)));
        });
        assertThat(writes.getFirst(), greaterThan(300));
    }

    @ParameterizedTest
    @CsvSource({"kill leader, true", "kill 3, false", "pause leader, false"})
    void onlyAChangeOfLeaderCountsAsAFailover(String fault, boolean counts) {
        var pace = new Pace();
        run(500, fault + "; await write", pace, _ -> true); // the model does not notice a pause
        assertThat(pace.hasFailedOver(), is(counts));
    }

    @ParameterizedTest
    @CsvSource({"kill leader, false", "kill 3, false", "pause leader, true"})
    void aHuntWhoseSilencedLeaderIsNeverReplacedDoesNotPass(String fault, boolean undecided) {
        Coverage coverage = run(0, fault + "; await write", new Pace(), _ -> true); // the model does not notice a pause
        String gap = coverage.passRuleOfSearch(List.of()).gap().orElse("");
        assertThat(gap, gap.contains("never replaced"), is(undecided));
    }

    private Coverage run(int electionTicks, String steps, Pace pace, RoundPlan.Listener listener) {
        var coverage = new Coverage(pace);
        var plan = new RoundPlan(
                List.of(Stream.of(steps.split(";")).map(ScheduleStep::parse).toList()), () -> {}, listener);
        Result result = hunt.run(
                "",
                c -> new Clusters(
                                c,
                                FakeHunt::view,
                                _ -> new FakeReplicas(c, 3, FakeReplicas.Defect.NONE).electingAfter(electionTicks),
                                new Findings(c, () -> 0L, _ -> {}))
                        .use(
                                Map.of(),
                                Choices::fixed,
                                coverage,
                                Optional.empty(),
                                cluster -> cluster.run(1, Choices.fixed(Map.of()), plan)));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        return coverage;
    }

    @Test
    void anElectionThatWasUnderWayDoesNotCollapseTheEstimate() {
        var pace = new Pace();
        pace.addFailover(FaultKinds.named("kill"), 400);
        pace.addFailover(FaultKinds.named("cut"), 34);
        assertThat(pace.after(FaultKinds.named("cut")).failoverMs(), is(400));
    }

    @Test
    void quickFailoversAfterCrashesDoNotShortenPartitions() {
        var pace = new Pace();
        pace.addFailover(FaultKinds.named("blackhole"), 2500);
        for (int i = 0; i < 20; i++) pace.addFailover(FaultKinds.named("kill"), 160);
        assertThat(pace.after(FaultKinds.named("blackhole")).failoverMs(), is(2500));
        assertThat(pace.after(FaultKinds.named("power-loss")).failoverMs(), is(160));
    }

    @ParameterizedTest
    @CsvSource({
        "raft.(*Raft).installSnapshot, sent database snapshot to 2, true",
        "Config.getInstallSnapshotTimeout, saved snapshot, false"
    })
    void aSnapshotTransferShowsInFunctionsOrInTheLog(String function, String line, boolean shows) {
        var byFunction = new Trace();
        byFunction.functionRan(function);
        var byLog = new Trace();
        byLog.logged(line);
        assertThat(List.of(byFunction.showsSnapshotTransfer(), byLog.showsSnapshotTransfer()), contains(shows, shows));
    }

    @Test
    void aTemplateLeavesOutTimesAndIds() {
        assertThat(
                ClusterLogs.template("12:00:01 [INFO] 8e9e05c5 became leader term=7"), is("INFO became leader term"));
    }
}
