package load;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import kit.Inconclusive;
import kit.Result;
import kit.Result.CheckResult;
import kit.TestCase;
import kit.Verdict;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Broken servers that a load could pass, and correct ones that it could fail. */
class LoadVerdictTest {
    private static final long MS = 1_000_000;
    private static final long FAULT_MS = 3000;

    @TempDir
    private Path folder;

    private static Schedule requests(int count) {
        return Schedule.of(Stage.steady(100, Duration.ofMillis(10L * count)));
    }

    private static Part measure(Schedule schedule, Operation.Call call) {
        return Load.open("test", 1, null)
                .connections(1)
                .schedule(schedule)
                .call("get", 1, call)
                .run()
                .whole();
    }

    private static LoadResult result(Schedule schedule, Part steady) {
        return result(schedule, List.of(new Phase(Phase.STEADY, 0, false)), Map.of(Phase.STEADY, steady));
    }

    /** Its generator had no lag and an idle machine, so the verdict does not depend on other tests. */
    private static LoadResult result(Schedule schedule, List<Phase> phases, Map<String, Part> parts) {
        var generator = new Generator(1, 1, new Histogram(3), 1, 1, 0, 1, 0, 0, 1, new Machine(1));
        return new LoadResult("test", schedule, "", phases, parts, new Slices(), generator, 10);
    }

    /** @param answeredMs when the server answers the request that is due at a time */
    private static List<String> missedBeforeAFault(long gcMs, LongUnaryOperator answeredMs) {
        var gc = new GcDelays.OfCall(gcMs, gcMs);
        var phases = new Phases(new Phase(Phase.STEADY, 0, false));
        phases.begin(new Phase(JudgedLoad.STRIKE, FAULT_MS * MS, true));
        var tally = new Tally(phases, 1, new Clock(Long.MAX_VALUE), 0, false);
        for (long due = 0; due < FAULT_MS; due += 10)
            tally.callEnded(
                    0, due * MS, due * MS, answeredMs.applyAsLong(due) * MS, 0, new CallOutcome(null, false), gc);
        var steady = new Part(Map.of("get", new Latencies().add(tally.found(0, 0))), tally.answeredIn(0));
        return result(requests(300), steady).missed(Phase.STEADY, List.of("p50<300ms", "max<5s", "errors<1%"));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 40})
    void aFaultDoesNotHideAnEarlierHang(long fromMs) {
        assertThat(
                missedBeforeAFault(0, due -> due < fromMs ? due + 1 : FAULT_MS + 1),
                contains(startsWith("p50<300ms is missed: " + (fromMs == 0 ? 15 : 14))));
    }

    @Test
    void waitingAfterAFaultDoesNotCountBeforeIt() {
        assertThat(missedBeforeAFault(0, due -> due + 100 < FAULT_MS ? due + 100 : 60_000), is(empty()));
    }

    @Test
    void errorsLowerTheRateOfAClosedLoad() {
        Schedule closed = Schedule.closed(Duration.ofSeconds(1));
        var gets = new Latencies();
        gets.right(MS, MS);
        gets.wrong(MS, "status 500");
        assertThat(
                result(closed, new Part(Map.of("get", gets), 1)).missed(List.of("rate>=98%", "rate>=50%")),
                contains("rate>=98% is missed: 50.00 %"));
    }

    @Test
    void aGoalWithoutRequestsIsUndecided() {
        Part part = Part.of(List.of("get", "put"), 1);
        part.operation("get").right(MS, MS);
        for (String goal : List.of("put:p99<1s", "put:errors<1%")) {
            LoadResult result = result(requests(1), part);
            var undecided = assertThrows(Inconclusive.class, () -> result.missed(List.of(goal)));
            assertThat(undecided.getMessage(), containsString("no such request"));
        }
    }

    @Test
    void aLostConnectionIsNoWrongRead() {
        var failures = List.of(
                        new ConnectException(),
                        new TimeoutException(),
                        new UncheckedIOException(new SocketException("reset")),
                        new IOException("no header", new EOFException()),
                        new EOFException("short value"),
                        new IOException("bad checksum"))
                .iterator();
        Part part = measure(requests(6), _ -> {
            throw failures.next();
        });
        assertThat(part.all().wrong(), is(6L));
        assertThat(part.wrongReads(), is(Map.of("IOException", 1L, "EOFException", 1L)));
    }

    private static void pauseForGc() {
        long until = Generator.Usage.gcMsNow() + 100;
        while (Generator.Usage.gcMsNow() < until) System.gc();
    }

    @Test
    void aGcPauseInACallExcusesOnlyItsOwnLength() {
        Part part = measure(requests(1), _ -> {
            pauseForGc();
            Thread.sleep(20);
            return null;
        });
        LoadResult result = result(requests(1), part);
        String nearlyMet = "max<" + Math.round(part.all().percentileMs(100) - 50) + "ms";
        var undecided = assertThrows(Inconclusive.class, () -> result.missed(List.of(nearlyMet)));
        assertThat(undecided.getMessage(), containsString("garbage collector"));
        assertThat(result.missed(List.of("max<10ms")), contains(startsWith("max<10ms is missed")));
    }

    private static Part gets(int count, long latencyMs, long pauseMs) {
        var gets = new Latencies();
        for (int i = 0; i < count; i++) {
            gets.right(latencyMs * MS, latencyMs * MS);
            gets.paused(new GcDelays.OfCall(pauseMs, pauseMs));
        }
        return new Part(Map.of("get", gets, "put", new Latencies()), count);
    }

    @ParameterizedTest
    @ValueSource(strings = {"p50<50ms", "service.p90<50ms", "mean<50ms"})
    void gcPausesExcuseOnlyTheCallsThatTheyDelayed(String goal) {
        Part slow = gets(999, 100, 0);
        slow.operation("get").add(gets(1, 300, 200).all());
        assertThat(result(requests(1000), slow).missed(List.of(goal)), contains(startsWith(goal + " is missed")));

        Part paused = gets(300, 1, 0);
        paused.operation("get").add(gets(700, 201, 200).all());
        assertThrows(Inconclusive.class, () -> result(requests(1000), paused).missed(List.of(goal)));
    }

    @Test
    void aGcPauseAlsoDelaysItsBacklog() {
        var calls = new AtomicInteger();
        Part part = measure(requests(5), _ -> {
            if (calls.getAndIncrement() == 0) pauseForGc();
            return null;
        });
        assertThat(part.all().gcInCorrected.shareOf(5), is(1.0));
        assertThat(part.all().gcInService.shareOf(5), lessThan(1.0));
    }

    @Test
    void aGcPauseAcrossAFaultExcusesTheWaitsBeforeIt() {
        var undecided = assertThrows(Inconclusive.class, () -> missedBeforeAFault(FAULT_MS, _ -> FAULT_MS + 1));
        assertThat(undecided.getMessage(), containsString("garbage collector"));
    }

    @Test
    void aGcPauseExcusesItsShareOfTheRate() {
        LoadResult result = result(requests(100), gets(70, 1, 200));
        assertThrows(Inconclusive.class, () -> result.missed(List.of("rate>=85%")));
        assertThat(result.missed(List.of("rate>=90%")), contains("rate>=90% is missed: 70.00 %"));
    }

    @Test
    void oneOutlierDoesNotCancelTheExcuseOfAGcPause() {
        Part part = gets(75, 1, 0);
        part.operation("get").add(gets(14, 301, 300).all()).add(gets(1, 700, 0).all());
        assertThrows(Inconclusive.class, () -> result(requests(90), part).missed(List.of("p99<150ms")));
    }

    @Test
    void theRateOfARepeatedPhaseCoversAllItsTime() {
        List<Phase> phases = List.of(
                new Phase(Phase.STEADY, 0, false),
                new Phase(JudgedLoad.DURING, 1000 * MS, true),
                new Phase(Phase.STEADY, 2000 * MS, false));
        LoadResult result = result(requests(300), phases, Map.of(Phase.STEADY, gets(100, 1, 0)));
        assertThat(
                result.missed(Phase.STEADY, List.of("rate>=85%", "rate>=85/s")),
                contains("rate>=85% is missed: 50.00 %", "rate>=85/s is missed: 50.00/s"));
    }

    @Test
    void aClosedLoadCountsTheRestOfAHangThatOutlastsTheWarmUp() {
        var phases = new Phases(new Phase(Phase.WARM_UP, 0, false));
        phases.begin(new Phase(Phase.STEADY, 1000 * MS, false));
        var tally = new Tally(phases, 1, new Clock(Long.MAX_VALUE), 1000 * MS, true);
        tally.ended(0, 0, 0, 900 * MS, 0, null);
        tally.ended(0, 900 * MS, 900 * MS, 1300 * MS, 0, null);
        tally.ended(0, 1300 * MS, 1300 * MS, 1301 * MS, 0, null);
        assertThat(Math.round(tally.found(1, 0).percentileMs(100)), is(300L));
    }

    @Test
    void aLaggingGeneratorThatExcusesOneGoalExcusesAll() {
        var lag = new Histogram(3);
        lag.recordValue(80 * MS);
        var generator = new Generator(1, 1, lag, 1, 1, 0, 1, 0, 0, 1, new Machine(1));
        LoadResult sent = result(requests(100), gets(100, 80, 0));
        var lagged =
                new LoadResult("test", sent.schedule(), "", sent.phases(), sent.parts(), sent.slices(), generator, 10);
        assertThrows(Inconclusive.class, () -> lagged.missed(List.of("mean<50ms", "p99<50ms")));
    }

    @Test
    void anUndecidedGoalDoesNotHideAMiss() {
        LoadResult result = result(requests(100), gets(100, 80, 0));
        List<String> goals = List.of("put:p99<1s", "get:p50<50ms");
        assertThat(result.missed(goals), contains(startsWith("get:p50<50ms is missed")));
        assertThat(result.missed(Phase.STEADY, goals), contains(startsWith("get:p50<50ms is missed")));
    }

    private Result judge(String firstPhase, Part first, Part steady, Consumer<JudgedLoad> checks) {
        List<Phase> phases = List.of(new Phase(firstPhase, 0, false), new Phase(Phase.STEADY, 1000 * MS, false));
        LoadResult load = result(requests(200), phases, Map.of(firstPhase, first, Phase.STEADY, steady));
        return TestCase.run(folder, c -> checks.accept(new JudgedLoad(c, load)));
    }

    @ParameterizedTest
    @CsvSource({"80,FAIL", "1,INCONCLUSIVE"})
    void anUndecidedPhaseDoesNotHideALaterMiss(long laterMs, Verdict verdict) {
        Result result = judge(
                "early", gets(100, 201, 200), gets(100, laterMs, 0), load -> load.keepsGoals(List.of("p50<50ms")));
        assertThat(result.reason(), result.verdict(), is(verdict));
    }

    private Result afterWarmUp(int rightAnswers, String error, Consumer<JudgedLoad> checks) {
        Part warmUp = gets(rightAnswers, 1, 0);
        warmUp.operation("get").wrong(MS, error);
        return judge(Phase.WARM_UP, warmUp, gets(100, 1, 0), checks.andThen(JudgedLoad::onlyRightAnswers));
    }

    private static List<String> ids(Result result, Verdict verdict) {
        return result.checksWith(verdict).stream().map(CheckResult::id).toList();
    }

    @ParameterizedTest
    @CsvSource({"0,damaged body,FAIL", "9,damaged body,FAIL", "9,status 503,PASS"})
    void aColdServerMayRefuseButNotReturnWrongData(int rightAnswers, String error, Verdict verdict) {
        Result result = afterWarmUp(rightAnswers, error, JudgedLoad::rightReadsInWarmUp);
        assertThat(ids(result, verdict), hasItem("999/warm-up.reads-are-right"));
    }

    @Test
    void aWarmUpWithoutDataPassesNoCheck() {
        Result result = afterWarmUp(0, "status 503", JudgedLoad::rightReadsInWarmUp);
        assertThat(result.verdict(), is(Verdict.PASS));
        assertThat(ids(result, Verdict.PASS), not(hasItem("999/warm-up.reads-are-right")));
    }

    @Test
    void rightReadsIgnoresTheWarmUpAsReleased() {
        assertThat(afterWarmUp(9, "busy", JudgedLoad::rightReads).verdict(), is(Verdict.PASS));
    }
}
