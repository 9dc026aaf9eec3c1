package load;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assertions.assertThrows;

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
import java.util.function.LongUnaryOperator;
import kit.Inconclusive;
import kit.Result.CheckResult;
import kit.TestCase;
import kit.Verdict;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broken servers that a load could pass, and correct ones that it could fail. */
class LoadVerdictTest {
    private static final long MS = 1_000_000;
    private static final long FAULT_MS = 3000;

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

    /** Its generator had no lag and an idle machine, so the verdict does not depend on other tests. */
    private static LoadResult result(Schedule schedule, Part steady) {
        var generator = new Generator(1, 1, new Histogram(3), 1, 1, 0, 1, 0, 0, 1, new Machine(1));
        List<Phase> phases = List.of(new Phase(Phase.STEADY, 0, false));
        return new LoadResult("test", schedule, "", phases, Map.of(Phase.STEADY, steady), new Slices(), generator, 10);
    }

    /** @param answeredMs when the server answers the request that is due at a time */
    private static List<String> missedBeforeAFault(LongUnaryOperator answeredMs) {
        var phases = new Phases(new Phase(Phase.STEADY, 0, false));
        phases.begin(new Phase(JudgedLoad.STRIKE, FAULT_MS * MS, true));
        var tally = new Tally(phases, 1, new Clock(Long.MAX_VALUE), 0);
        for (long due = 0; due < FAULT_MS; due += 10)
            tally.ended(0, due * MS, due * MS, answeredMs.applyAsLong(due) * MS, 0, null);
        var steady = new Part(Map.of("get", new Latencies().add(tally.found(0, 0))), tally.answeredIn(0));
        return result(requests(300), steady).missed(Phase.STEADY, List.of("p50<300ms", "max<5s", "errors<1%"));
    }

    @Test
    void aFaultDoesNotHideAnEarlierHang() {
        assertThat(
                missedBeforeAFault(due -> due < 40 ? due + 1 : FAULT_MS + 1),
                contains(startsWith("p50<300ms is missed: 14")));
    }

    @Test
    void waitingAfterAFaultDoesNotCountBeforeIt() {
        assertThat(missedBeforeAFault(due -> due + 100 < FAULT_MS ? due + 100 : 60_000), is(empty()));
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
                        new IOException("bad checksum"))
                .iterator();
        Part part = measure(requests(4), _ -> {
            throw failures.next();
        });
        assertThat(part.all().wrong(), is(4L));
        assertThat(part.wrongReads(), is(Map.of("IOException", 1L)));
    }

    @Test
    void aGcPauseInACallExcusesOnlyItsOwnLength() {
        Part part = measure(requests(1), _ -> {
            long until = Generator.Usage.now().gcMs() + 100;
            while (Generator.Usage.now().gcMs() < until) System.gc();
            Thread.sleep(20);
            return null;
        });
        LoadResult result = result(requests(1), part);
        String nearlyMet = "max<" + Math.round(part.all().percentileMs(100) - 50) + "ms";
        var undecided = assertThrows(Inconclusive.class, () -> result.missed(List.of(nearlyMet)));
        assertThat(undecided.getMessage(), containsString("garbage collector"));
        assertThat(result.missed(List.of("max<10ms")), contains(startsWith("max<10ms is missed")));
    }

    private static List<String> failedAfterFirstAnswer(Path folder, String error) throws Exception {
        var span = new Span(Duration.ofMillis(100), 0.1);
        var answers = new AtomicInteger();
        var result = TestCase.run(folder, c -> {
            var load = span.steady(c, "test", 100)
                    .connections(1)
                    .call("get", 1, _ -> answers.getAndIncrement() == 0 ? error : null);
            var judged = new JudgedLoad(c);
            judged.send(load.start(), span);
            judged.rightReads();
        });
        return result.checksWith(Verdict.FAIL).stream().map(CheckResult::id).toList();
    }

    @Test
    void aColdServerMayRefuseButNotReturnWrongData(@TempDir Path one, @TempDir Path other) throws Exception {
        assertThat(failedAfterFirstAnswer(one, "damaged body"), contains("999/warm-up.reads-are-right"));
        assertThat(failedAfterFirstAnswer(other, "status 503"), is(empty()));
    }
}
