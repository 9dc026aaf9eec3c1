package hunt.planning;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.both;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import fault.kinds.FaultKind;
import fault.kinds.FaultKinds;
import fault.kinds.Trait;
import hunt.FakeHunt;
import hunt.FakeReplicas;
import hunt.corpus.Explored;
import hunt.coverage.Pace;
import hunt.planning.Mix.StartCost;
import hunt.planning.Situation.Family;
import hunt.steps.FaultTraits;
import hunt.steps.StepSyntax;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import search.Choices;
import search.Dice;
import search.ScheduleStep;

/** Draws whole hunts without running them. */
class MixTest {
    private static final int SEEDS = 10;
    /** With fewer runs, a rare fault or a small share depends on the seeds. */
    private static final int MANY_RUNS = 1000;

    private static final int RUNS_PER_HUNT = 50;
    private static final int EPISODES_PER_ROUND = 3;

    private static Scene simulated;
    private static Scene realTime;
    private static Scene oneNode;

    @BeforeAll
    static void makeScenes(@TempDir Path folder) {
        var pace = new Pace();
        pace.addFailover(FaultKinds.named("kill"), 300);
        Stream<String> faults = FaultKinds.ALL.stream()
                .filter(Trait.DAMAGES_NODE.negate())
                .map(FaultKind::name)
                .filter(name -> !name.equals("upgrade"));
        List<String> names = Stream.concat(faults, Stream.of("compact")).toList();
        new FakeHunt(folder).run("", c -> {
            simulated = new Scene(new FakeReplicas(c, 3, FakeReplicas.Defect.NONE), names, pace, Style.PLAIN);
            oneNode = new Scene(new FakeReplicas(c, 1, FakeReplicas.Defect.NONE), names, pace, Style.PLAIN)
                    .without(FaultTraits.named(Trait.ON_NETWORK));
        });
        realTime = simulated.in(Style.REAL_TIME).without(FaultTraits.named(Trait.NEEDS_SIMULATOR));
    }

    /** The time of each round ends after so many episodes. */
    private static List<Episode> hunt(int seed, Scene scene, int count, int perRound) {
        var mix = new Mix(new Dice(seed), StartCost.LOW);
        List<Episode> ran = new ArrayList<>();
        while (ran.size() < count)
            for (Episode episode : mix.nextRound(scene).stream().limit(perRound).toList()) {
                ran.add(episode);
                mix.episodeEnded();
            }
        return ran;
    }

    private static List<Episode> run(int seed, Scene scene, StartCost cost) {
        var mix = new Mix(new Dice(seed), cost);
        List<Episode> ran = new ArrayList<>();
        while (mix.plannedFaults() < (cost == StartCost.LOW ? 50 : 200)) ran.addAll(mix.nextRound(scene));
        return ran;
    }

    private static List<Episode> runs(int count, StartCost cost) {
        List<Episode> ran = new ArrayList<>();
        for (int seed = 0; seed < count; seed++) ran.addAll(run(seed, simulated, cost));
        return ran;
    }

    private static List<ScheduleStep> faults(List<Episode> episodes) {
        return episodes.stream()
                .flatMap(episode -> episode.steps().stream())
                .filter(StepSyntax::isFault)
                .toList();
    }

    private static List<ScheduleStep> mainFaults(List<Episode> episodes) {
        return faults(episodes).stream()
                .filter(step -> !FaultTraits.isInBackground(step.name()))
                .toList();
    }

    private static <T> int percent(List<T> all, Predicate<T> wanted) {
        return (int) (100 * all.stream().filter(wanted).count() / all.size());
    }

    private static boolean sweeps(Episode episode) {
        return episode.situation().family() == Family.SWEEP
                || StepSyntax.faultsOf(episode.steps()).stream().anyMatch(FaultKinds::needsProbe);
    }

    @Test
    void aSlowClusterGetsTheBasicFaultsOnItsLeaderFirst() {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Episode> first = hunt(seed, realTime, 6, 1);
            assertThat(
                    first.stream()
                            .map(episode -> faults(List.of(episode)).getLast().name())
                            .toList(),
                    contains("blackhole", "blackhole", "cut", "power-loss", "kill", "stop"));
            assertThat(first.get(1).steps().getFirst().toString(), is("pause leader"));
            assertThat(percent(first, MixTest::sweeps), is(0));
        }
    }

    @Test
    void theBasicFaultsAreFollowedByASnapshotAClockStepAndEachAction() {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Episode> next = hunt(seed, realTime, 9, 1).subList(6, 9);
            assertThat(
                    next.stream().map(Episode::situation).toList(),
                    contains(
                            Situation.CRASH_AFTER_CATCH_UP,
                            Situation.CLOCK_STEP_AT_CRASH,
                            Situation.ACTION_ON_ABSENT_NODE));
            assertThat(next.getFirst().steps().toString(), matchesPattern(".*catch-up, power-loss (all|followers).*"));
            assertThat(
                    next.getLast().steps().toString(),
                    stringContainsInOrder("expect action compact", "compact same", "recover", "expect action compact"));
        }
    }

    @Test
    void costlyChecksMakeEachRoundLong() {
        var mix = new Mix(new Dice(1), StartCost.LOW);
        mix.noteCostlyChecks(true);
        var _ = mix.nextRound(realTime);
        assertThat(mix.plannedFaults(), greaterThan(59L));
    }

    @Test
    void realTimeGoesMostlyToBasicSituationsAndPartlyToFailpoints() {
        List<Episode> ran = hunt(1, realTime, 200, EPISODES_PER_ROUND);
        assertThat(percent(ran, MixTest::sweeps), both(greaterThan(10)).and(lessThan(25)));
        assertThat(percent(ran, it -> it.situation().family() == Family.BASIC), greaterThan(65));
    }

    @Test
    void eachSituationIsDrawn() {
        assertThat(missed(realTime, hunt(1, realTime, 200, EPISODES_PER_ROUND)), is(empty()));
        assertThat(missed(simulated, runs(100, StartCost.LOW)), is(empty()));
    }

    private static List<Situation> missed(Scene scene, List<Episode> ran) {
        return Situation.possibleIn(scene).stream()
                .filter(situation -> ran.stream().noneMatch(it -> it.situation() == situation))
                .toList();
    }

    @Test
    void runsDrawEachFault() {
        Multiset<String> huntsWith = HashMultiset.create();
        for (int first = 0; first < MANY_RUNS; first += RUNS_PER_HUNT) {
            List<Episode> ran = new ArrayList<>();
            for (int seed = first; seed < first + RUNS_PER_HUNT; seed++)
                ran.addAll(run(seed, simulated, StartCost.LOW));
            huntsWith.addAll(Set.copyOf(StepSyntax.faultsOf(faults(ran))));
        }
        int hunts = MANY_RUNS / RUNS_PER_HUNT;
        for (String name : simulated.names()) assertThat(name, huntsWith.count(name), greaterThan(hunts * 3 / 4));
    }

    @Test
    void aRunFollowsFromItsSeed() {
        assertThat(run(1, simulated, StartCost.LOW), is(run(1, simulated, StartCost.LOW)));
        assertThat(run(1, simulated, StartCost.LOW), is(not(run(2, simulated, StartCost.LOW))));
    }

    @Test
    void dearStartsLengthenARunAndDearFaultsShortenIt() {
        assertThat(new RunLength(3_000).isReached(20, 40_000), is(false));
        assertThat(new RunLength(3_000).isReached(60, 100_000), is(true));
        assertThat(new RunLength(50_000).isReached(60, 100_000), is(false));
        assertThat(new RunLength(3_000).isReached(20, 400_000), is(true));
    }

    @Test
    void dearRestartsAreRare() {
        Predicate<ScheduleStep> restarts =
                step -> FaultTraits.named(Trait.RESTARTS).test(step.name());
        assertThat(percent(mainFaults(runs(SEEDS, StartCost.LOW)), restarts), greaterThan(15));
        assertThat(
                percent(mainFaults(runs(MANY_RUNS, StartCost.HIGH)), restarts),
                both(greaterThan(0)).and(lessThan(8)));
    }

    @Test
    void anyFaultModelGetsValidStepsOfItsOwnFaults() {
        for (Scene all : List.of(simulated, oneNode, realTime)) {
            for (String name : all.names()) requireValid(1, all.only(name));
            for (int seed = 0; seed < 3 * SEEDS; seed++) {
                List<String> some = Choices.drawn(Map.of(), 1, seed).subset("faults", all.names());
                requireValid(seed, all.without(some::contains));
            }
        }
    }

    private static void requireValid(int seed, Scene scene) {
        List<Episode> ran =
                scene.style().simulated() ? run(seed, scene, StartCost.LOW) : hunt(seed, scene, 15, EPISODES_PER_ROUND);
        ran.forEach(episode -> episode.steps().forEach(new StepSyntax(scene.target())::requireForm));
        assertThat(StepSyntax.faultsOf(faults(ran)), everyItem(in(scene.names())));
    }

    @Test
    void theAdditionsOfRunsAddUp() {
        var before = new Explored(Map.of("seen", Set.of("a")), Map.of("tried", Map.of("a", 2, "b", 1)));
        var added = new Explored(Map.of("seen", Set.of("b")), Map.of("tried", Map.of("a", 1)));
        assertThat(before.plus(added).counts("tried"), is(Map.of("a", 3, "b", 1)));
        assertThat(before.plus(added).since(before), is(added));
    }
}
