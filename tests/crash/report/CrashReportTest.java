package crash.report;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import crash.cause.CrashFinding;
import crash.cause.ScriptedProgram;
import disk.Image;
import disk.Rules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Leftovers;
import kit.Result;
import kit.TestCase;
import kit.TextFile;
import kit.Verdict;
import kit.text.Json;
import kit.text.Secrets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashReportTest {
    @TempDir
    private Path run;

    private static CrashFinding<Void> lostWrite(String file, Rules rules) {
        return new ScriptedProgram(
                        rules,
                        "create " + file,
                        it -> it.acks() == 0 || !it.text(file).isEmpty())
                .findings("append " + file + " abc; ack; fsync " + file)
                .getFirst();
    }

    @Test
    void theTextNamesTheCallsTheirCallersAndTheFix() {
        assertThat(FindingText.of(lostWrite("log", Rules.EXT4)), is("""
            it is broken
              cause  `save` was acknowledged before `log` was synced
                     #1 append log (3 B at 0): lost
                       at Store.append
                     #2 acknowledged (save)
              crash  after #2, a power loss that drops everything unsynced
              fix    an fsync of `log` after a write to it (#1) would have excluded this state\
            """));
    }

    @Test
    void anEarlyAcknowledgementIsShownWithTheCallsBeforeIt() {
        var program = new ScriptedProgram("create log", it -> it.acks() == 0 || it.has("index"));
        assertThat(
                FindingText.of(program.findings("append log a; fsync log; ack").getFirst()),
                stringContainsInOrder("a kill came after the acknowledgement", "#1 append log", "#2 fsync log", "#3"));
    }

    @Test
    void aFindingUnderStricterRulesSaysSo() {
        var finding = lostWrite("log", Rules.POSIX);
        assertThat(
                List.of(FindingText.of(finding), CallDrawing.of(finding)), everyItem(containsString("stricter than")));
    }

    @Test
    void theSavedStateIsExactAndAllTextsAreMaskedAndEscaped() throws IOException {
        String secret = "crash-report-secret-7";
        Secrets.keep(secret);
        var finding = lostWrite("<i>\"" + secret, Rules.EXT4);
        Result result = TestCase.run(run, c -> new CrashReport(c).fail(finding));
        assertThat(result.verdict(), is(Verdict.FAIL));

        Path folder = run.resolve("999_test");
        Path saved = folder.resolve("data/crash-1");
        assertThat(
                Image.read(FindingFolder.state(saved))
                        .differences(finding.state().image()),
                is(empty()));
        for (Path file : Leftovers.tree(folder).filter(Files::isRegularFile).toList())
            assertThat(file.toString(), TextFile.of(file), not(containsString("report-secret")));
        String picture = TextFile.of(
                folder.resolve(result.checks().getFirst().failures().getFirst().picture()));
        assertThat(picture, allOf(containsString("&lt;i&gt;&quot;"), not(containsString("<i>"))));
        assertThat(picture, stringContainsInOrder("class=\"lost key\"", "class=\"fix\"", "class=\"crash\""));
        var json = Json.MAPPER.readTree(saved.resolve("crash.json").toFile());
        assertThat(json.get("format").asInt(), is(1));
        assertThat(json.at("/calls/0/fate").asText(), is("LOST"));
    }

    @Test
    void anUndecidedFailureIsSavedAndPreventsAPass() {
        Result result = TestCase.run(run, c -> {
            c.check("store.holds", 1, is(1));
            new CrashReport(c).undecided(List.of(lostWrite("log", Rules.EXT4).failure()));
        });
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(Files.exists(run.resolve("999_test/data/undecided-1/state/log")), is(true));
    }
}
