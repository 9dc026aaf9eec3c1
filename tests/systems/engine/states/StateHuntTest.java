package systems.engine.states;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import crash.record.Recorder;
import hunt.Hunt;
import hunt.Replay;
import hunt.finding.FindingFile;
import hunt.finding.ReplayFlags;
import hunt.finding.SavedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kit.Case;
import kit.ChildProcess;
import kit.Repository;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.OperatingSystem;
import kit.text.Json;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.engine.EmbeddedStore;

/** Checks the crash states of a small store in Python, whose processes start quickly. */
@Tag("long")
class StateHuntTest {
    private static final String STATES = "--faults crash-states --choose value-bytes=10 --shrink-minutes 0";
    /** The search then ends as soon as it has evidence. */
    private static final String NO_TIME = " --minutes 0.0001";

    private static final String FOLDER_BY_VARIABLE = "env: {FOLDER: '{data}'}";
    private static final String WRITES = "write synced 1=10; write synced 1-2=20; ";

    private static String python;

    @TempDir
    private Path folder;

    private Path driver;
    private Path caseFolder;
    private int runs;

    /** The command may be a slow wrapper. */
    @BeforeAll
    static void findPython() {
        assumeTrue(Recorder.unavailable().isEmpty()
                && OperatingSystem.onPath("python3").isPresent());
        python = ChildProcess.output(List.of("python3", "-c", "import sys; print(sys.executable)"))
                .strip();
    }

    @BeforeEach
    void copyTheStore() throws IOException {
        Path root = Repository.find().root();
        driver = Files.createDirectory(folder.resolve("driver")).resolve("store.yaml");
        Files.copy(root.resolve("lib/runner/EngineHost.py.txt"), driver.resolveSibling("host.py"));
        Files.copy(root.resolve("tests/systems/engine/states/engine.py"), driver.resolveSibling("engine.py"));
    }

    private void writeDriver(String trait, String furtherKeys) throws IOException {
        Files.writeString(driver, """
            kind: engine
            command: ['%s', -S, '{here}/engine.py']
            settings: {trait: [%s]}
            %s
            """.formatted(python, trait, furtherKeys));
    }

    private static void hunt(Case c) {
        Hunt.run(c, EmbeddedStore.forHunt(c));
    }

    private Result run(String flags, Verdict expected, Case.Body body) {
        List<String> words = new ArrayList<>(List.of("--driver", driver.toString(), "--seed", "1"));
        words.addAll(List.of(flags.split(" ")));
        caseFolder = folder.resolve("run-" + ++runs).resolve("999_test");
        Result result = TestCase.runOn("engine", caseFolder.getParent(), words, body);
        assertThat(result.reason(), result.verdict(), is(expected));
        return result;
    }

    private Result run(String flags, Verdict expected) {
        return run(flags, expected, StateHuntTest::hunt);
    }

    private Result replay(String steps, Verdict expected) {
        return run(
                "--runs 1",
                expected,
                Replay.on("store.yaml").steps(steps.split("; ")).of(StateHuntTest::hunt));
    }

    private JsonNode summary() throws IOException {
        return Json.MAPPER.readTree(caseFolder.resolve("hunt.json").toFile());
    }

    @Test
    void onlyClaimedCrashesAreChecked() throws IOException {
        writeDriver("no-folder-sync", "guarantees: [crash-recovery]");
        run(STATES + NO_TIME, Verdict.PASS);
        assertThat(summary().at("/crashStates/faults/kill").asInt(), greaterThan(0));
        assertThat(summary().at("/crashStates/faults").size(), is(1));
    }

    @ParameterizedTest
    @CsvSource({
        "recovery-drops-index, crash-state kill, reads.are-current",
        "recovery-fails-assertion, crash-state kill, server.assertions-hold",
        "recovery-logs-panic, crash-state kill, server.reports-no-bug",
        "expects-its-boot, crash-state power-loss, recovery.opens",
        "trusts-a-time, crash-state kill, recovery.opens",
        "recovers-read-only, crash-state kill, recovery.opens",
        "close-drops-buffer, write unsynced 3=1; crash-state kill, reopen.keeps-writes",
        "recovery-is-not-atomic, crash-state kill write: @4; round; crash-state kill, recovery.keeps-synced-writes"
    })
    void aDefectFailsItsClause(String trait, String steps, String check) throws IOException {
        writeDriver(trait, "");
        assertThat(replay(WRITES + steps, Verdict.FAIL).reason(), containsString(check));
    }

    @Test
    void aLibraryGetsTheSameVariablesInBothPhases() throws IOException {
        Path shared = Files.createTempFile("casebook-variables-", "");
        try {
            writeDriver("lists-its-variables", "env: {VARIABLES: '" + shared + "'}");
            run(STATES + NO_TIME, Verdict.PASS);
            run("--faults live-crashes,kill --no-probes --shrink-minutes 0" + NO_TIME, Verdict.PASS);
            assertThat(Set.copyOf(Files.readAllLines(shared)), contains(containsString("ANTITHESIS_SDK_LOCAL_OUTPUT")));
        } finally {
            Files.delete(shared);
        }
    }

    @Test
    void aKillKeepsTheBootId() throws IOException {
        writeDriver("expects-its-boot", "");
        replay(WRITES + "crash-state kill", Verdict.PASS);
    }

    @ParameterizedTest
    @CsvSource({"encodes-its-path, ''", "locks-by-pid, ''", "knows-its-inode, ''", "none, " + FOLDER_BY_VARIABLE})
    void aStoreThatIsTiedToItsPathOrFilesOrProcessPasses(String trait, String furtherKeys) throws IOException {
        writeDriver(trait, furtherKeys);
        replay(WRITES + "crash-state kill close: @7; round; write synced 3=1; crash-state power-loss", Verdict.PASS);
    }

    @Test
    void aFailureThatOnlyACopyCausesIsNone() throws IOException {
        writeDriver("knows-its-inode-and-stats-often", "");
        replay(WRITES + "crash-state kill", Verdict.PASS);
    }

    @Test
    void aFailureThatNeedsTheRecordedInodeIsFoundAfterManyStats() throws IOException {
        writeDriver("rejects-its-own-inode-and-stats-often", "");
        replay(WRITES + "crash-state kill", Verdict.FAIL);
    }

    @Test
    void aLockThatAFailedOpeningLeaksFailsNoOtherState() throws IOException {
        writeDriver("recovery-throws-and-leaks-a-lock", "");
        replay(WRITES + "crash-state kill", Verdict.FAIL);
        assertThat(summary().at("/findings/0/title").asText(), containsString("before rename data"));
    }

    @Test
    void aWarmProcessHidesNoFailure() throws IOException {
        writeDriver("recovers-only-when-warm", "");
        replay("write synced 1=10; crash-state kill write: mark, create data.new, append data.new @2", Verdict.FAIL);
        assertThat(summary().at("/findings/0/title").asText(), containsString("before rename data"));
    }

    @Test
    void aStoreWithAFileBesideItsFolderIsRefused() throws IOException {
        writeDriver("syncs-beside-its-folder", "");
        assertThat(replay("crash-state kill", Verdict.ERROR).reason(), containsString(".hot"));
    }

    @Test
    void aRecoveryThatExitsIsAFinding() throws IOException {
        writeDriver("recovery-exits", "");
        Result result = replay("write synced 1=10; crash-state kill", Verdict.FAIL);
        assertThat(result.reason(), containsString("cluster.no-node-ends-by-itself"));
    }

    @Test
    void aFailedOpeningDoesNotSpoilLaterStatesAtItsPath() throws IOException {
        writeDriver("recovery-throws", FOLDER_BY_VARIABLE);
        replay("write synced 1=10; crash-state kill", Verdict.FAIL);
        assertThat(summary().at("/findings/0/title").asText(), containsString("before rename data"));
    }

    @Test
    void aLibraryThatRejectsItsWritesDoesNotPass() throws IOException {
        writeDriver("rejects-batches", "");
        assertThat(replay(WRITES + "crash-state kill", Verdict.INCONCLUSIVE).reason(), containsString("each batch"));
    }

    @Test
    void aFindingIsReplayedUntilItIsFixed() throws IOException {
        writeDriver("no-folder-sync", "");
        String withCorpus = STATES + " --corpus " + folder.resolve("corpus");
        run(withCorpus + " --minutes 60", Verdict.FAIL);
        String title = FindingFile.read(caseFolder).title();
        List<String> ofState =
                FindingFile.replayArguments(SavedState.of(caseFolder, "s1").folder());
        run(withCorpus + " --minutes 60", Verdict.FAIL);
        assertThat(summary().path("corpus").path(title).asText(), is("known"));

        Path source = driver.resolveSibling("engine.py");
        Files.writeString(source, Files.readString(source).replace("no-folder-sync", "fixed"));
        run(withCorpus + NO_TIME + " --runs 1", Verdict.PASS);
        assertThat(summary().path("corpus").path(title).asText(), is("no longer seen"));
        run("--schedule " + new ReplayFlags(ofState).value("--schedule").orElseThrow(), Verdict.FAIL);
    }

    @Test
    void aLedgerRowIsTiedToFaultsAndSettings() throws IOException {
        writeDriver("no-folder-sync", "");
        Files.writeString(driver.resolveSibling("store.ledger.yaml"), """
            target: store.yaml
            rows:
              - check: 999/recovery.keeps-synced-writes
                clause: E1
                fault: power-loss
                settings: {trait: no-folder-sync}
                seen: The rename is not synced.
                since: "1"
                reproduce: casebook hunt
                sometimes: true
            """);
        Replay saved =
                Replay.on("store.yaml").reproduced(10, 10).steps((WRITES + "crash-state power-loss").split("; "));
        String notes = run("--runs 1", Verdict.XFAIL, saved.of(StateHuntTest::hunt))
                .notes()
                .toString();
        assertThat(notes, containsString("failed only as the ledger lists"));
        assertThat(notes, not(containsString("is gone")));
    }

    @ParameterizedTest
    @CsvSource({"no-folder-sync, XFAIL", "recovery-throws, FAIL"})
    void aRowForACauseExcusesAnyCheckAndNoOtherCause(String trait, Verdict verdict) throws IOException {
        writeDriver(trait, "");
        Files.writeString(driver.resolveSibling("store.ledger.yaml"), """
            target: store.yaml
            rows:
              - check: 999/*
                clause: E1
                calls: unsynced name data{text}
                seen: The rename is not synced.
                since: "1"
                reproduce: casebook hunt
                sometimes: true
            """);
        replay(WRITES + "crash-state power-loss", verdict);
    }

    @Test
    void aKnownFailureToOpenHidesNoLossInTheNextOpening() throws IOException {
        writeDriver("failed-opening-drops-data", "");
        Files.writeString(driver.resolveSibling("store.ledger.yaml"), """
            target: store.yaml
            rows:
              - {check: 999/recovery.opens, clause: E1, seen: It refuses., since: "1", reproduce: hunt, sometimes: true}
            """);
        assertThat(
                replay(WRITES + "crash-state kill", Verdict.FAIL).reason(),
                containsString("recovery.keeps-synced-writes"));
    }

    @Test
    void aMisspeltSettingIsReportedBeforeTheSearch() throws IOException {
        writeDriver("none", "");
        assertThat(run("--choose writer=1", Verdict.ERROR).reason(), containsString("no setting 'writer'"));
        assertThat(summary().has("crashStates"), is(false));
    }
}
