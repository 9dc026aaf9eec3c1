package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import kit.verdict.Ending;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ConclusionTest {
    private final Header header = Header.parse(Path.of("cases/001_x.java"), List.of("//DESCRIPTION d", "//MAIN X", "//DEPS ../lib/Casebook.java", "//SYSTEM none"));
    private final List<BiConsumer<Recorder, Ledger>> evaluations = new ArrayList<>();

    private void evaluate(String id, Result.Failure failure, long atMs, Claim claim) {
        evaluations.add((recorder, rows) -> recorder.record(id,
            failure == null ? null : rows.judge("001/" + id, Symptom.NONE, failure, new Circumstances(Set.of(), Map.of())), atMs, claim));
    }

    private static Ledger knowing(String check) { return ledger(row(check, false, List.of(), 0)); }

    private static Ledger ledger(Ledger.Row row) { return new Ledger("t", List.of(row)); }

    private static Ledger.Row row(String check, boolean sometimes, List<KnownAnswer> got, double about) {
        RowScope always = Unchecked.get(() -> RowScope.read(Map.of()));
        return new Ledger.Row(check, "1", "seen", "1.0", "x", sometimes, got, "", about, always);
    }

    private void passes(String id) { evaluate(id, null, 1, Claim.MUST); }

    private void fails(String id) { evaluate(id, new Result.Failure("step", List.of("GET /"), "is 1", "was 2"), 1, Claim.MUST); }

    private void misses(String id) { evaluate(id, new Result.Failure("step", List.of(), "is 1", "was 2"), 1, Claim.SHOULD); }

    private Result conclude(Ledger ledger, Verdict ended, String... flags) {
        var recorder = new Recorder("001");
        evaluations.forEach(evaluation -> evaluation.accept(recorder, ledger));
        var options = new Options();
        new CommandLine(CommandLine.Model.CommandSpec.forAnnotatedObject(options)).parseArgs(flags);
        return new Conclusion(header, ledger, recorder).of(options, 1, Instant.now(), 1, 0, List.of(), List.of(), List.of(), ended == null ? null : new Ending(ended, "because"), Set.of());
    }

    private Verdict verdict(Ledger ledger, Verdict ended) { return conclude(ledger, ended).verdict(); }

    @Test void aCaseWithoutChecksIsAnError() { assertThat(verdict(Ledger.none("t"), null), is(Verdict.ERROR)); }

    @Test void allPassedIsAPass() {
        passes("a.b");
        assertThat(verdict(Ledger.none("t"), null), is(Verdict.PASS));
    }

    @Test void oneFailureFailsAndOutweighsHowItEnded() {
        passes("a.b");
        fails("a.c");
        assertThat(verdict(Ledger.none("t"), null), is(Verdict.FAIL));
        for (Verdict ended : List.of(Verdict.ERROR, Verdict.INCONCLUSIVE, Verdict.SKIP)) assertThat(verdict(Ledger.none("t"), ended), is(Verdict.FAIL));
    }

    @Test void aMissedRecommendationIsAWarningOnly() {
        misses("a.b");
        assertThat(verdict(Ledger.none("t"), null), is(Verdict.PASS));
        assertThat(conclude(Ledger.none("t"), null).checks().getFirst().verdict(), is(Verdict.WARN));
        assertThat(verdict(knowing("001/a.b"), null), is(Verdict.XFAIL));
    }

    @Test void theEndingDecidesWhereChecksDoNot() {
        passes("a.b");
        for (Verdict ended : List.of(Verdict.ERROR, Verdict.INCONCLUSIVE, Verdict.SKIP)) {
            assertThat(verdict(Ledger.none("t"), ended), is(ended));
            assertThat(conclude(Ledger.none("t"), ended).reason(), is("because"));
        }
    }

    @Test void aRowOfACheckThatAServerOfOnesOwnIsNotAskedDoesNoHarm() {
        passes("a.b");
        assertThat(verdict(knowing("001/a.c"), null), is(Verdict.FAIL));
        assertThat(conclude(knowing("001/a.c"), null, "--driver", "MyStore.java").verdict(), is(Verdict.PASS));
    }

    /** The row may be about a later evaluation, such as that of the second node. */
    @Test void aCaseThatWasCutShortCallsNoRowOutOfDate() {
        passes("a.b");
        for (Verdict ended : List.of(Verdict.ERROR, Verdict.INCONCLUSIVE, Verdict.SKIP))
            assertThat(verdict(knowing("001/a.b"), ended), is(ended));
        evaluate("a.c", new Result.Failure("step", List.of(), "acked", "no answer"), 1, Claim.UNDECIDED);
        evaluations.add((recorder, _) -> recorder.offCourse = true);
        assertThat(verdict(knowing("001/a.b"), null), is(Verdict.INCONCLUSIVE));
    }

    @Test void aKnownFailureIsExpectedAndAKnownPassFails() {
        fails("a.b");
        assertThat(verdict(knowing("001/a.b"), null), is(Verdict.XFAIL));
        assertThat("stopped at a known failure", verdict(knowing("001/a.b"), Verdict.FAIL), is(Verdict.XFAIL));
        passes("a.c");
        assertThat(verdict(knowing("001/a.c"), null), is(Verdict.FAIL));
    }

    @Test void aRowExcusesOneDeviationAndNoOther() {
        fails("a.b");
        for (var known : Map.of("was 2", Verdict.XFAIL, "was {number}", Verdict.XFAIL, "was 3", Verdict.FAIL).entrySet()) {
            var row = row("001/a.b", false, List.of(new KnownAnswer(known.getKey())), 0);
            assertThat(known.getKey(), verdict(ledger(row), null), is(known.getValue()));
        }
        evaluate("a.b", new Result.Failure("step", List.of(), "is 1", "was 5"), 1, Claim.MUST);
        var row = row("001/a.b", false, List.of(new KnownAnswer("was 2")), 0);
        Result.CheckResult check = conclude(ledger(row), null).checks().getFirst();
        assertThat(check.verdict() + " " + check.failures().getFirst().got(), is("FAIL was 5"));
        assertThat(check.failures().getFirst().expected(), is("is 1, or what the ledger t.yaml knows: 'was 2'"));
    }

    @Test void aRowThatIsNeverReachedFails() {
        passes("a.b");
        Result result = conclude(knowing("001/a.gone"), null);
        assertThat(result.verdict(), is(Verdict.FAIL));
        assertThat(result.reason(), containsString("001/a.gone"));
    }

    @Test void failuresAreCountedAndTheFirstFiveKept() {
        for (int i = 0; i < 9; i++) fails("a.b");
        passes("a.b");
        Result.CheckResult check = conclude(Ledger.none("t"), null).checks().getFirst();
        assertThat(check.evaluations(), is(10));
        assertThat(check.failed(), is(9));
        assertThat(check.failures(), hasSize(5));
        assertThat(check.id(), is("001/a.b"));
    }

    @Test void anIdHasAPart() {
        for (String bad : List.of("nodot", "Upper.case", "a b.c", "a.", ".a", "a_b.c"))
            assertThrows(IllegalArgumentException.class, () -> new Recorder("001").record(bad, null, 1, Claim.MUST), bad);
    }

    @Test void aRaceThatIsLostMoreOftenThanItsRowSaysIsNew() {
        for (int i = 0; i < 8; i++) fails("a.b");
        for (var share : Map.of(0.0, Verdict.XFAIL, 0.9, Verdict.XFAIL, 0.1, Verdict.FAIL).entrySet()) {
            var row = row("001/a.b", true, List.of(), share.getKey());
            assertThat(verdict(ledger(row), null), is(share.getValue()));
        }
    }

    @Test void onlyARaceMayPassAgainstItsRow() {
        passes("a.b");
        var row = row("001/a.b", true, List.of(), 0);
        assertThat(verdict(ledger(row), null), is(Verdict.PASS));
        assertThat(verdict(knowing("001/a.b"), null), is(Verdict.FAIL));
    }
}
