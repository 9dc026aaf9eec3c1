package kit.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import kit.Result;
import kit.Result.CheckResult;
import kit.Result.Failure;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One defect turns many checks red: the first wrong answer is told whole, what followed from it in a line each. */
class FailureTextTest {
    private static CheckResult failed(String id, Long firstMs) {
        return new CheckResult(
                id,
                Verdict.FAIL,
                3,
                1,
                1,
                List.of(new Failure(
                        "s",
                        List.of("GET /" + id),
                        "is <1>",
                        "was\n  <2>",
                        null,
                        firstMs,
                        firstMs == null || firstMs > 50 ? null : List.of("n2 exited with code 7"))));
    }

    private static Result of(List<CheckResult> checks) {
        return new Result(
                "001_x", "d", "t", 7, Verdict.FAIL, "r", "", 1, 1, List.of(), checks, List.of(), List.of(), List.of());
    }

    private static List<String> text(CheckResult... checks) {
        return FailureText.of(of(List.of(checks)), "again", new Ink(false));
    }

    @Test
    void theFirstWrongAnswerComesFirst() {
        assertThat(
                text(failed("001/later", 900L), failed("001/cause", 50L), failed("001/stale-row", null)),
                contains(
                        "    FAIL 001/cause (1 of 3)",
                        "      asked    GET /001/cause",
                        "      expected is <1>",
                        "      got      was\n      <2>",
                        "      log      n2 exited with code 7",
                        "    then 001/later: expected is <1>, got was <2>",
                        "    then 001/stale-row: expected is <1>, got was <2>",
                        "    again    again"));
    }

    @Test
    void resultsOfOldKeepTheirOrder() {
        assertThat(
                of(List.of(failed("001/b", null), failed("001/a", null))).telling(Verdict.FAIL).stream()
                        .map(CheckResult::id)
                        .toList(),
                contains("001/b", "001/a"));
    }

    @Test
    void manyAreCounted() {
        CheckResult[] seventy = IntStream.range(0, 70)
                .mapToObj(i -> failed("001/c" + i, 100L + i))
                .toArray(CheckResult[]::new);
        assertThat(text(seventy), hasItem("    then 57 more, all of them in report.html and result.json"));
        assertThat(Result.brief(List.of(seventy)), is("001/c0, 001/c1, 001/c2 and 67 more"));
    }

    /** The order of first evaluations is another one: a check that held at first may fail as an effect of what failed before. */
    @Test
    void aCaseTellsWhenEachCheckFailedFirst(@TempDir Path folder) {
        Result result = TestCase.run(folder, c -> {
            c.check("generation.counts", 1, is(1));
            Thread.sleep(5);
            c.check("put.is-stored", 500, is(201));
            Thread.sleep(5);
            c.check("generation.counts", 4, is(3));
        });
        assertThat(
                result.telling(Verdict.FAIL).stream().map(CheckResult::id).toList(),
                contains("999/put.is-stored", "999/generation.counts"));
        assertThat(result.reason(), is("999/put.is-stored, 999/generation.counts"));
    }
}
