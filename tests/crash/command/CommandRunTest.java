package crash.command;

import static crash.command.Trial.OLD_OR_NEW;
import static crash.command.Trial.SAFE_SAVE;
import static java.util.stream.Collectors.joining;
import static kit.Verdict.ERROR;
import static kit.Verdict.FAIL;
import static kit.Verdict.INCONCLUSIVE;
import static kit.Verdict.PASS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import crash.CrashTest;
import crash.record.FileWatch;
import crash.record.Recorder;
import disk.Image;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kit.ChildProcess;
import kit.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
class CommandRunTest {
    private static final FolderCheck NOT_EMPTY = (folder, _) -> Files.size(folder.resolve("f")) > 0;

    private Trial trial;

    @BeforeEach
    void prepare(@TempDir Path temporary) {
        assumeTrue(Recorder.unavailable().isEmpty(), "this machine cannot trace");
        trial = new Trial(temporary);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        echo new >f        | grep old f | ERROR        | must hold after the whole command
        echo new >f        | grep new f | ERROR        | must hold before the command
        echo oops; exit 7  | true       | ERROR        | exited with 7: oops
        truncate -s 3G f   | true       | ERROR        | grew to more than
        cat; sync f        | true       | INCONCLUSIVE | changed nothing
        touch g; echo a >&2 | cat $PRINTED | INCONCLUSIVE | nothing to its standard output
        """)
    void aMeaninglessTestIsRefused(String command, String check, Verdict verdict, String message) {
        assertThat(trial.expect(verdict, test -> test.check(check).run("sh", "-c", command)), containsString(message));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        echo new >f; sync f              | replaced unsafely: f (truncated in place)
        rm f; echo new >f; sync f        | replaced unsafely: f (deleted before
        echo new >tmp; mv tmp f; sync f  | replaced unsafely: f (renamed before its data was synced)
        echo more >>f                    | left unsynced: f
        """)
    void unsafeFilesAreListedWithoutACheck(String command, String line) {
        assertThat(trial.expect(INCONCLUSIVE, test -> test.run("sh", "-c", command)), containsString(line));
    }

    @Test
    void aFileThatIsSyncedOutsideIsNoPass() {
        String script = "touch $TMPDIR/wal; sync $TMPDIR/wal; " + SAFE_SAVE;
        assertThat(
                trial.expect(INCONCLUSIVE, test -> test.run("sh", "-c", script)), containsString("/wal, but no crash"));
    }

    @Test
    void bufferedOutputIsSeenAsOnATerminal() {
        FolderCheck saved = (folder, printed) -> printed.isEmpty() || Files.exists(folder.resolve("made"));
        String script = "import os; print('saved'); os.mkdir('made')";
        trial.expect(FAIL, test -> test.check(saved).faults("kill").run("python3", "-ESc", script));
    }

    @Test
    void aCheckThatIgnoresTheOutputIsNotRepeatedForEachLine() throws IOException {
        Path runs = trial.root.resolve("runs");
        trial.expect(
                PASS,
                test -> test.allow(runs.toString())
                        .check("echo >>" + runs + "; " + OLD_OR_NEW)
                        .faults("kill")
                        .run("sh", "-c", "for i in $(seq 20); do echo $i; done; echo >>f"));
        assertThat(Files.readAllLines(runs).size(), is(lessThan(16)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"test -s $PRINTED", "grep -q . $PRINTED"})
    void aScriptMayReadTheOutput(String wasPrinted) {
        trial.write("check.sh", "test -e made || ! " + wasPrinted);
        trial.expect(FAIL, test -> test.check("sh check.sh").faults("kill").run("sh", "-c", "echo saved; mkdir made"));
    }

    @Test
    void theTerminalLeavesTheTextAsItIs() {
        String text = IntStream.rangeClosed(1, 20_000).mapToObj(i -> i + "\n").collect(joining()) + "red\r\n";
        FolderCheck exact = (folder, printed) -> printed.equals(text) || Files.exists(folder.resolve("f"));
        String script = "seq 20000 | cat; cat <&1; printf '\\033[31mred\\033[m\\r\\n' >/dev/stdout; rm f";
        trial.expect(PASS, test -> test.check(exact).faults("kill").run("sh", "-c", script));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        echo new >f        ; grep new f | cat         ; INCONCLUSIVE
        rm f && rm data    ; test -e data || ! test -e f ; PASS
        """)
    void aCheckMustNoticeSomeDamage(String command, String check, Verdict verdict) {
        trial.write("data", "");
        trial.expect(verdict, test -> test.check(check).faults("kill").run("sh", "-c", command));
    }

    @ParameterizedTest
    @CsvSource({"pass, INCONCLUSIVE", "m.flush(), PASS"})
    void theOrderOfMappedStoresMustNotMatter(String between, Verdict verdict) {
        trial.write("f", "-".repeat(64));
        FolderCheck flagFollowsData =
                (folder, _) -> Files.readString(folder.resolve("f")).matches("-{63}[-d]|F-{62}d");
        String script =
                "import mmap; f = open('f', 'r+b'); m = mmap.mmap(f.fileno(), 0); m[63] = ord('d'); %s; m[0] = ord('F')"
                        .formatted(between);
        trial.expect(verdict, test -> test.check(flagFollowsData).faults("kill").run("python3", "-Sc", script));
    }

    @ParameterizedTest
    @CsvSource({"sync $t; mv $t f; sync ., PASS", "sync $t; mv $t f, FAIL", "mv $t f; sync ., FAIL"})
    void aFileFromOutsideNeedsBothSyncs(String steps, Verdict verdict) {
        FolderCheck saved = (folder, printed) ->
                Files.readString(folder.resolve("f")).matches(printed.isEmpty() ? "(old|new)\n" : "new\n");
        String script = "t=$(mktemp); echo new >$t; " + steps + "; echo saved";
        trial.expect(verdict, test -> test.check(saved).run("sh", "-ec", script));
    }

    @Test
    void aNameThatIsNotUtf8IsRefused() throws IOException {
        String rename = "mv f $(printf '\\377')";
        assertThat(trial.expect(ERROR, test -> test.run("sh", "-c", rename + "; mv * f")), containsString("not UTF-8"));
        ChildProcess.run(ChildProcess.of("sh", "-c", rename).directory(trial.folder.toFile()));
        assertThat(trial.expect(ERROR, test -> test.run("true")), containsString("not UTF-8"));
    }

    @Test
    void unreadableEntriesAreRecorded() {
        trial.expect(PASS, test -> test.check(NOT_EMPTY).run("sh", "-c", "mkdir d; : >d/g; chmod 0 d/g d; echo >>f"));
    }

    @Test
    void aSavedStateIsReplayedWithItsOutput() {
        FolderCheck durable = (folder, printed) -> printed.isEmpty() || Files.exists(folder.resolve("made"));
        String[] command = {"sh", "-c", "mkdir made; echo saved"};
        trial.expect(PASS, test -> test.check(durable).faults("kill").run(command));
        trial.expect(FAIL, test -> test.check(durable).run(command));
        Path finding = trial.saved("data/crash-1");
        trial.expect(
                PASS,
                test -> test.check("grep saved \"$PRINTED\" && mkdir made").replay(finding));
        trial.expect(FAIL, test -> test.check(durable).replay(finding));
    }

    @Test
    void aRecoveryIsCrashedToo() {
        String recovery = "if [ -e dirty ]; then echo old >f; rm dirty; fi";
        String[] command = {"sh", "-c", ": >dirty; echo new >f; rm dirty"};
        trial.expect(
                PASS,
                test -> test.recover(recovery).check(NOT_EMPTY).faults("kill").run(command));
        String hasty = "if [ -e dirty ]; then rm dirty; echo old >f; fi";
        trial.expect(
                FAIL,
                test -> test.recover(hasty).check(NOT_EMPTY).faults("kill").run(command));
    }

    @Test
    void aFlakyCheckIsNoFinding() {
        var calls = new AtomicInteger();
        FolderCheck wearsOut = (_, _) -> calls.incrementAndGet() <= 2;
        assertThat(
                trial.expect(INCONCLUSIVE, test -> test.check(wearsOut).run("touch", "g")), containsString("is flaky"));
    }

    @Test
    void aHangingCheckIsEnded() {
        var folder = new SourceFolder(trial.folder);
        var surroundings = new Surroundings(new Settings(folder), trial.root, new Links(folder, Image.EMPTY));
        var sandbox = new Sandbox(folder, trial.root.resolve("job"), false, surroundings, FileWatch.ofBootId());
        sandbox.load(Image.EMPTY, Printed.NOTHING, 0);
        Exit exit = sandbox.run(Sandbox.Role.CHECK, Sandbox.shell("sleep 600"), Duration.ZERO, false);
        assertThat(exit.describe("check"), is("the check did not end in time"));
    }

    @Test
    void uncheckedStatesPassOnlyAsARequestedSample() {
        String cutShort = trial.expectOfCase(
                INCONCLUSIVE,
                "0",
                c -> CrashTest.of(c, trial.folder).check(NOT_EMPTY).run("sh", "-c", SAFE_SAVE));
        assertThat(cutShort, containsString("the time was over"));
        assertThat(
                trial.expect(PASS, test -> test.check(NOT_EMPTY).states(2).run("sh", "-c", SAFE_SAVE)),
                containsString("checked 2 of "));
    }

    @Test
    void anExistingFileIsNotMovedIntoTheCopy() throws Exception {
        Path input = Files.writeString(trial.root.resolve("input"), "new\n");
        assertThat(
                trial.expect(ERROR, test -> test.allow(input.toString()).run("mv", input.toString(), "f")),
                containsString("it moves " + input));
        assertThat(Files.readString(input), is("new\n"));
    }

    @Test
    void aSampledListingIsNoPass() {
        for (int i = 0; i < 20; i++) trial.write("f" + i, "old\n");
        String script = "for i in f*; do echo new 1<>$i; done";
        assertThat(
                trial.expect(
                        INCONCLUSIVE,
                        test -> test.check(NOT_EMPTY).faults("power-loss").run("sh", "-c", script)),
                containsString("too many crash states"));
    }

    @Test
    void aLargeFolderIsRefused() throws IOException {
        try (var sparse = new RandomAccessFile(trial.folder.resolve("large").toFile(), "rw")) {
            sparse.setLength(1L << 32);
        }
        assertThat(trial.expect(ERROR, test -> test.run("true")), containsString("more than 256 MiB"));
    }

    @Test
    void aSecretIsNeitherShownNorSaved() throws IOException {
        String secret = "kept-from-crash-reports";
        String shown = trial.expect(
                FAIL,
                test -> test.check("cat \"$PRINTED\"; " + OLD_OR_NEW)
                        .faults("kill")
                        .run("sh", "-c", "echo \"key $1\"; echo new >f", "--password", secret));
        assertThat(shown, allOf(containsString("key ***"), not(containsString(secret))));
        assertThat(Files.readString(trial.saved("found_crash.java")), not(containsString(secret)));
    }

    @Test
    void aSavedCaseReadsThePasswordOfItsCheckFromAVariable() throws IOException {
        String shown = trial.expect(
                FAIL,
                test -> test.check("export DB_PASS=only-in-the-check; echo $DB_PASS; " + OLD_OR_NEW)
                        .faults("kill")
                        .run("sh", "-c", "echo new >f"));
        assertThat(shown, not(containsString("only-in-the-check")));
        assertThat(
                Files.readString(trial.saved("found_crash.java")),
                containsString("check(\"export DB_PASS=\" + c.options().secret(\"DB_PASS\") + \"; echo"));
    }
}
