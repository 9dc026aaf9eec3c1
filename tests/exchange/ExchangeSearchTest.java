package exchange;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import http.NoAnswer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import kit.Case;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import search.FaultSchedule;
import systems.service.Service;
import systems.service.ServiceNode;

@Tag("long")
class ExchangeSearchTest {
    private static final String SCRIPT =
            Repository.find().root().resolve("tests/exchange/counter.py").toString();

    @TempDir
    private Path folder;

    private static ServiceNode start(Case c, String onError) {
        var counter = Service.of(c, "counter")
                .helper()
                .command(n -> List.of("python3", SCRIPT, "" + n.port()))
                .start()
                .node(1);
        return Service.of(c, "front")
                .command(n -> List.of("python3", SCRIPT, "" + n.port(), n.to(counter), onError))
                .start()
                .node(1);
    }

    private Result search(String flags, Function<Case, ExchangeSearch.Scenario> scenario) {
        return TestCase.run(
                folder,
                List.of(StringUtils.split(flags)),
                c -> ExchangeSearch.of(c).run(scenario.apply(c)));
    }

    private static Function<Case, ExchangeSearch.Scenario> atMostOnce(String onError) {
        return c -> trial -> {
            var front = start(c, onError);
            trial.during(() -> trial.attempt(() -> front.post("/", "").status() == 200));
            c.check("count.is-at-most-one", Integer.parseInt(front.get("/").text()), lessThan(2));
        };
    }

    @ParameterizedTest
    @CsvSource({
        "ANSWER_LOST,3,true",
        "REQUEST_LOST,2,true",
        "KILLED_AFTER,2,false",
        "KILLED_BEFORE,1,false",
        "ANSWER_LATE,3,true"
    })
    void aFaultHitsTheChosenExchange(ExchangeFault fault, String count, boolean survives) {
        Result result = TestCase.run(folder, c -> {
            var exchanges = Exchanges.of(c).lateBy(Duration.ofSeconds(20));
            var front = start(c, "retry");
            try (var _ = exchanges.inject(fault, "request", 2)) {
                front.post("/", "");
                c.check(
                        "second.is-answered",
                        Unchecked.orElse(
                                false, NoAnswer.class, () -> front.post("/", "").status() == 200),
                        is(survives));
            }
            c.check("caller.runs", front.runs(), is(survives));
            if (!survives) front.start();
            c.check("count.is-right", front.get("/").text(), is(count));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aFindingFailsTheScenariosCheckAndIsStored() {
        Result result = search("", atMostOnce("retry"));
        assertThat(result.reason(), is("999/count.is-at-most-one"));
        assertThat(
                result.checksWith(Verdict.FAIL).getFirst().failures().getFirst().got(),
                endsWith("when the answer to request 1 (front → counter, exchange 1) was lost"));
        assertThat(
                FaultSchedule.read(folder.resolve("999_test/schedule.json")).toString(),
                endsWith("exchange answer-lost:front:counter:request_1:1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"once", "exit"})
    void aCorrectServicePassesEachFault(String onError) {
        Result result = search("", atMostOnce(onError));
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.notes(), hasItem(containsString("5 of 5 faults tried, 5 hit")));
    }

    @ParameterizedTest
    @CsvSource({
        "--minutes 0,INCONCLUSIVE,raise --minutes",
        "--moment answer-lost:front:counter:request_1:2,INCONCLUSIVE,no such exchange came",
        "--moment lost:front:counter:request_1:1,ERROR,answer-lost"
    })
    void aFaultThatWasNotAppliedIsNoPass(String flags, Verdict verdict, String reason) {
        Result result = search(flags, atMostOnce("once"));
        assertThat(result.checksWith(Verdict.FAIL).toString(), result.reason(), containsString(reason));
        assertThat(result.verdict(), is(verdict));
    }

    @ParameterizedTest
    @CsvSource({
        "no-exchange,INCONCLUSIVE,had no exchange",
        "no-success,INCONCLUSIVE,no request was acknowledged",
        "no-check,ERROR,check something",
        "no-attempt,ERROR,trial.attempt"
    })
    void aMistakeOfTheScenarioIsNamed(String mistake, Verdict verdict, String reason) {
        Result result = search("", c -> trial -> {
            var front = start(c, "once");
            trial.during(() -> {
                if (mistake.equals("no-success"))
                    trial.attempt(() -> front.post("/", "").status() == 201);
                else if (!mistake.equals("no-exchange")) front.post("/", "");
            });
            if (!mistake.equals("no-check")) c.check("front.runs", front.runs(), is(true));
        });
        assertThat(result.checksWith(Verdict.FAIL).toString(), result.reason(), containsString(reason));
        assertThat(result.verdict(), is(verdict));
    }

    @Test
    void aCallerMayBeSlowToExitAfterTheFault() {
        Result result = search("--moment answer-lost:front:counter:request_1:1", c -> trial -> {
            var front = start(c, "once");
            trial.during(() -> trial.attempt(() -> front.post("/", "").status() == 200));
            c.check("count.is-one", front.get("/").text(), is("1"));
            if (trial.effect().isEmpty()) return;
            ProcessHandle.of(front.process().pid()).orElseThrow().destroyForcibly();
            c.requireWithin(Duration.ofSeconds(20), "front.exits", front::runs, is(false));
        });
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }
}
