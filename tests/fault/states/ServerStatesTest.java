package fault.states;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import cluster.LossyDisks;
import cluster.Node;
import cluster.Wait;
import cluster.Wait.Seen;
import crash.record.Recorder;
import fault.Acknowledgements;
import fault.BadMoments;
import fault.BreakableNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.Result;
import kit.SetupError;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server is a shell script that replaces the file "state". Each search ends by checking all its states. */
@Tag("long")
class ServerStatesTest {
    private static final String RENAME = "echo new > next; sync next; mv next state";
    private static final String SAFE = RENAME + "; sync .";
    private static final String IN_PLACE = "echo new > state; sync state";
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final Duration POLL = Duration.ofMillis(2);

    /** The first, the recorded one, and one before and after each of three calls. */
    private static final int TRIALS_OF_SAFE = 8;

    @TempDir
    private Path temp;

    private final List<String> trials = new ArrayList<>();
    private String recovery = "true";
    private boolean acknowledges = true;
    private List<String> unsynced;
    private boolean removesLock;
    private boolean hasFinalCheck;
    private boolean writesUntraced;
    private int runs;
    private int starts;

    @BeforeEach
    void requireRecorder() {
        assumeTrue(Recorder.unavailable().isEmpty(), "this machine cannot trace");
    }

    private Result search(String write, String... flags) {
        List<String> words = new ArrayList<>(List.of(flags));
        if (!words.contains("--minutes")) words.addAll(List.of("--minutes", "60"));
        return TestCase.run(temp.resolve("run" + ++runs), words, c -> {
            var moments = new BadMoments(c);
            moments.check("moment.none-hurts", trial -> take(c, trial, write));
            unsynced = moments.unsynced();
        });
    }

    private void take(Case c, BadMoments.Trial trial, String write) throws Exception {
        trials.add(trial.name());
        Path folder =
                LossyDisks.under(c, List.of(trial.name())).all().getFirst().folder();
        Path state = Files.writeString(folder.resolve("state"), "old\n");
        Node node = c.closeAtEnd(new Node(c, trial.name(), List.of(), List.of("sh"), Map.of()))
                .judged();
        Acknowledgements<String> log = trial.acknowledgements();
        trial.during(
                () -> {
                    if (run(node, folder, write) && acknowledges) log.add("new");
                    if (writesUntraced) Files.createFile(folder.resolve("untraced"));
                },
                new BreakableNode(c, node, () -> true)::losePower);
        trial.judge(log, acknowledged -> {
            if (removesLock) Files.deleteIfExists(folder.resolve("lock"));
            run(node, folder, recovery);
            if (!Files.exists(state)) throw new SetupError("no file");
            String found = Files.readString(state).strip();
            c.check("state.is-kept", found, acknowledged.isEmpty() ? oneOf("old", "new") : is("new"));
        });
        if (hasFinalCheck && c.context().find(Rollback.class).isEmpty())
            c.check("folder.is-tidy", Files.exists(folder.resolve("next")), is(false));
    }

    /** Returns whether the script came to its end. */
    private boolean run(Node node, Path folder, String script) {
        Path done = temp.resolve("done" + ++starts);
        node.start(List.of("sh", "-c", script + "; : > \"$0\"; exec sleep 600", done.toString()), folder);
        Wait.until("the script ends", LIMIT, POLL, node, () -> Seen.when(Files.exists(done) || !node.isAlive(), "no"));
        node.requireAlive();
        return Files.exists(done);
    }

    private static Result.Failure failure(Result result) {
        assertThat(result.reason(), result.verdict(), is(Verdict.FAIL));
        return result.checks().getLast().failures().getFirst();
    }

    private static void assertPasses(Result result) {
        assertThat(result.reason() + result.notes(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aSafeServerIsRecordedOnceAndJudgedByEarlierAcknowledgementsOnly() {
        Result result = search(SAFE);
        assertPasses(result);
        assertThat(trials, hasSize(TRIALS_OF_SAFE));
        assertThat(result.notes(), hasItem(matchesPattern("checked (\\d+) of \\1 crash states.*")));
        assertThat(unsynced, is(empty()));
    }

    @Test
    void aServerFindsItsFilesByTheirInodeNumbers() {
        recovery = "test ! -s position || test $(cat position) = $(stat -c %i-%.9W state) || rm state";
        assertPasses(
                search(SAFE + "; stat -c %i-%.9W state > position; sync position .; rm position; sync .; " + SAFE));
    }

    @Test
    void aStateThatDiffersOnlyInATimeIsChecked() {
        recovery = "test $(stat -c %Y state) != 1 || rm state";
        Result result = search("echo new > next; sync next; touch -d @1 state; mv next state; sync .");
        assertThat(failure(result).got(), containsString("between the utimes of `state` and the rename"));
    }

    @Test
    void aLostAcknowledgedWriteGetsItsMissingSyncAndADrawing() {
        Result result = search(RENAME);
        assertThat(failure(result).got(), is("was <Optional[1:end fails 999/state.is-kept]>"));
        assertThat(failure(result).expected(), is("no crash point that fails a check"));
        assertThat(failure(result).picture(), is(notNullValue()));
        assertThat(result.notes(), hasItem(containsString("would have excluded this state")));
    }

    @Test
    void aSavedStateFailsUntilTheServerIsFixed() {
        assertThat(failure(search(IN_PLACE)).got(), containsString("a crash state fails 999/state.is-kept"));
        String schedule = temp.resolve("run1/999_test/schedule.json").toString();
        assertThat(failure(search(IN_PLACE, "--schedule", schedule)).got(), containsString("999/state.is-kept"));
        assertPasses(search(SAFE, "--schedule", schedule));
    }

    @Test
    void aCrashDuringTheRecoveryCanKeepTheServerDown() {
        recovery = "mkdir lock || exit 3; rmdir lock";
        assertThat(failure(search(SAFE)).got(), containsString("999/cluster.no-node-ends-by-itself"));
    }

    @Test
    void aJudgeMayRepairTheFolderBeforeTheRestart() {
        removesLock = true;
        assertPasses(search("mkdir lock; " + SAFE));
        assertThat(trials, hasSize(TRIALS_OF_SAFE));
    }

    @Test
    void aSetUpErrorAfterACrashIsAFinding() {
        assertThat(failure(search("rm state; " + SAFE)).got(), containsString("999/recovery.is-usable"));
    }

    @Test
    void aStateThatExt4ExcludesIsOnlyReportedAsUnsynced() {
        assertPasses(search("echo new > next; mv next state; sync state ."));
        assertThat(unsynced, contains(containsString("999/state.is-kept")));
    }

    @Test
    void aBugThatOnlyAFinalCheckSeesIsFound() {
        hasFinalCheck = true;
        assertThat(failure(search(SAFE)).got(), containsString("999/folder.is-tidy"));
    }

    @Test
    void aMomentIsJudgedOnce() {
        assertThat(
                failure(search(IN_PLACE, "--moment", "1:after:truncate:/state:1"))
                        .got(),
                containsString("is-kept"));
        assertPasses(search(IN_PLACE, "--moment", "1:before:truncate:/state:1"));
    }

    @Test
    void aServerThatSyncsElsewhereIsNotRolledBack() {
        Result result = search(": > ../other; sync ../other; " + SAFE, "--minutes", "0");
        assertThat(result.notes(), hasItem(containsString("outside its data folder")));
        assertThat(trials, contains("try1"));
    }

    @Test
    void aWriteThatTheRecorderMissesLeadsToLossyDisks() {
        writesUntraced = true;
        Result result = search(SAFE, "--minutes", "0");
        assertThat(result.verdict(), is(oneOf(Verdict.INCONCLUSIVE, Verdict.SKIP)));
        assertThat(
                result.notes() + result.reason(),
                stringContainsInOrder("cannot be recorded", "untraced", "lossy disks"));
    }

    @Test
    void aSearchWithoutEvidenceIsNoPass() {
        assertThat(search(SAFE, "--minutes", "0").reason(), containsString("no crash states were checked"));
        acknowledges = false;
        assertThat(search(SAFE).reason(), containsString("no write was acknowledged"));
    }
}
