package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import hunt.finding.Rate;
import hunt.finding.SavedFinding;
import hunt.finding.Signature;
import hunt.finding.Story;
import hunt.finding.WithoutProbes;
import java.nio.file.Files;
import java.util.List;
import kit.Symptom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Exit code 0 of {@code replay} means that the finding is gone, which a good run alone does not show. */
@Tag("long")
class ReplayExitCodeTest {
    private static final String READ_SCHEDULE = "c.options().log().schedule();";
    private static final String PASS = "c.check(\"it.holds\", 1, is(1));";

    private static SyntheticRepository hunt(String header, String body) throws Exception {
        return new SyntheticRepository().with("001_hunts", header, body);
    }

    private static void assertReplay(SyntheticRepository repository, int exitCode, String text) throws Exception {
        assertReplay(repository, "missing.java", exitCode, text);
    }

    private static void assertReplay(SyntheticRepository repository, String foundCase, int exitCode, String text)
            throws Exception {
        try (repository) {
            new SavedFinding(
                            SavedFinding.FORMAT,
                            "finding",
                            new Signature("999/data.is-kept", Symptom.NONE, false),
                            "",
                            "",
                            new SavedFinding.Origin("001", "reference", "", List.of(), foundCase),
                            new SavedFinding.Recipe(1, List.of(), List.of(), List.of(), Rate.UNKNOWN, ""),
                            new SavedFinding.Sighting(
                                    "c1",
                                    "001/it.holds",
                                    "",
                                    "",
                                    new Story(List.of(), "UTC", 0, List.of()),
                                    false,
                                    WithoutProbes.NOT_NEEDED))
                    .write(repository.root);
            Files.writeString(repository.root.resolve("schedule.json"), "{}");
            var ended = repository.run("replay", "finding.json", "--retries", "1");
            assertThat(ended.output(), ended.exitCode(), is(exitCode));
            assertThat(ended.output(), containsString(text));
        }
    }

    @Test
    void aPassIs0() throws Exception {
        assertReplay(hunt("", READ_SCHEDULE + PASS), 0, "1 PASS");
    }

    @Test
    void aSkipIs1() throws Exception {
        assertReplay(hunt("//GATE slow", READ_SCHEDULE + PASS), 1, "was skipped, so nothing was checked");
    }

    @Test
    void aPassWithoutTheSavedStepsIs1() throws Exception {
        assertReplay(hunt("", PASS), 1, "did not run the saved steps");
    }

    @Test
    void aFailureThatTheLedgerListsIs1() throws Exception {
        var repository = hunt("", READ_SCHEDULE + "c.check(\"it.holds\", 2, is(1));");
        assertReplay(repository.known("001/it.holds"), 1, "a failure that the ledger lists");
    }

    @Test
    void theCaseOfAFindingIsExcusedOnlyForOtherChecks() throws Exception {
        String foundCase = "cases/001_hunts.java";
        var same = hunt("", "c.check(\"it.holds\", 2, is(1));");
        assertReplay(same.known("001/it.holds"), foundCase, 1, "a failure that the ledger lists");
        var other = hunt("", PASS + "c.check(\"other.holds\", 2, is(1));");
        assertReplay(other.known("001/other.holds"), foundCase, 0, "1 XFAIL");
    }

    @Test
    void aStallBeforeAPassingRetryIs1() throws Exception {
        String stallOnce = """
            boolean first = new java.io.File("stalled").createNewFile();
            kit.TestCase.ignoreMachineLoad(c);
            c.check("it.holds", first, kit.FailureKind.liveness(is(false)));
            """;
        assertReplay(hunt("", READ_SCHEDULE + stallOnce), 1, "before a retry passed");
    }
}
