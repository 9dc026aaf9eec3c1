package crash.command;

import static crash.command.Trial.OLD_OR_NEW;
import static crash.command.Trial.SAFE_SAVE;
import static kit.Verdict.ERROR;
import static kit.Verdict.FAIL;
import static kit.Verdict.PASS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import crash.CrashTest;
import crash.record.Recorder;
import disk.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;
import kit.ChildProcess;
import kit.Verdict;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The user's files beside the folder are read-only, or copied if a link leads to them. */
@Tag("long")
class OutsideFolderTest {
    private Trial trial;
    private Path other;

    @BeforeEach
    void prepare(@TempDir Path temporary) throws IOException {
        assumeTrue(Recorder.unavailable().isEmpty(), "this machine cannot trace");
        trial = new Trial(temporary);
        other = Files.createDirectories(trial.root.resolve("other/a")).getParent();
        Files.writeString(other.resolve("a/g"), "old\n");
    }

    private String expand(String script) {
        return script.replace("OTHER", other.toString());
    }

    private void setUp(String script) {
        ChildProcess.output(ChildProcess.of("sh", "-ec", expand(script)).directory(trial.folder.toFile()), Map.of());
    }

    private String expectNoChange(Verdict verdict, Consumer<CrashTest> test) throws IOException {
        Image folderBefore = Image.read(trial.folder);
        Image otherBefore = Image.read(other);
        String result = trial.expect(verdict, it -> test.accept(it.faults("kill")));
        assertThat(Image.read(trial.folder).differences(folderBefore), is(empty()));
        assertThat(Image.read(other).differences(otherBefore), is(empty()));
        return result;
    }

    /** The command rewrites one path in place, and the check reads the same file by another. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | ln -s ../other/a d                                   | d/g   | d/g
        false | ln -s ../other/a d                                   | d/g   | d/g
        true  | ln -s OTHER/a/g g                                    | g     | g
        true  | ln -s OTHER d; ln -s OTHER/a/g g                     | g     | d/a/g
        false | ln -s a OTHER/b; ln -s OTHER/b d; ln -s d e          | e/g   | d/g
        true  | mkdir OTHER/b; ln -s ../a OTHER/b/c; ln -s OTHER/b d | d/c/g | d/c/g
        false | ln -s ../../work/f OTHER/a/back; ln -s OTHER/a d     | d/back | f
        true  | ln OTHER/a/g g                                       | g     | g
        """)
    void aLinkedFileIsTestedInTheCopy(boolean mounts, String links, String written, String read) throws IOException {
        trial.mounts = mounts;
        setUp(links);
        String command = "touch $(dirname " + written + ")/mark; echo new >" + written;
        expectNoChange(FAIL, test -> test.check("test -s " + read).run("sh", "-c", command));
    }

    /** Editors replace a plain file atomically, but write through a link in order to keep it. */
    @Test
    void aLinkStaysALinkWhenItsTargetIsCopied() throws IOException {
        setUp("ln -s OTHER/a/g g");
        String byKind = "if test -L g; then echo new >g; else echo new >tmp; mv tmp g; fi";
        expectNoChange(FAIL, test -> test.check("test -s g").run("sh", "-c", byKind));
        String atTarget = "t=$(readlink g); echo new >$t.tmp; mv $t.tmp $t";
        expectNoChange(PASS, test -> test.check("test -L g && test -s g").run("sh", "-ec", atTarget));
    }

    @Test
    void aCheckAndARecoveryGetCopiesToo() throws IOException {
        setUp("ln -s OTHER/a d; ln -s OTHER/missing dangling");
        expectNoChange(
                PASS,
                test -> test.recover("echo >dangling")
                        .check("rm d/g && " + OLD_OR_NEW)
                        .run("sh", "-c", SAFE_SAVE));
    }

    @Test
    void linksThatAreOnlyReadStayLinks() throws IOException {
        setUp("truncate -s 1G OTHER/large; ln -s OTHER d; ln -s /usr usr; ln -s / root; ln -s loop loop");
        trial.expect(
                PASS, test -> test.check(OLD_OR_NEW).states(1).run("sh", "-ec", "test -L d; cat d/a/g; " + SAFE_SAVE));
        assertThat(trial.expect(ERROR, test -> test.run("rm", "d/a/g")), containsString("its link d has more than"));
        assertThat(Files.exists(other.resolve("a/g")), is(true));
    }

    @Test
    void aCopiedTargetIsNotReadByItsRealPath() throws IOException {
        setUp("ln -s OTHER/a d");
        assertThat(
                expectNoChange(
                        ERROR, test -> test.check(expand("test -s OTHER/a/g")).run("sh", "-c", "echo new >d/g")),
                containsString("tried to read"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo >OTHER/a/g",
                "echo 1<>OTHER/a/g",
                "echo >OTHER/new",
                "echo >../new",
                "rm OTHER/a/g",
                "mv OTHER/a OTHER/b",
                "mv f OTHER",
                "chmod 0 OTHER/a/g",
                "ln -s OTHER/a/g s; echo >s",
                "python3 -Sc \"import mmap; f = open('OTHER/a/g', 'r+b'); mmap.mmap(f.fileno(), 0)[0] = 0\""
            })
    void otherChangesOutsideAreRefused(String change) throws IOException {
        String script = expand(change) + "; touch done";
        assertThat(expectNoChange(ERROR, test -> test.run("sh", "-c", script)), containsString("--allow"));
        trial.mounts = false;
        assertThat(expectNoChange(ERROR, test -> test.check(script).run("touch", "g")), containsString("--allow"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "d=$(mktemp -d); echo >$d/a; rm -r $d",
                "f=$(mktemp -p /tmp); echo >$f; rm $f",
                "rm -f OTHER/none; mkdir -p OTHER/a; echo >/dev/null; cat <>OTHER/a/g",
                "! mkdir OTHER/__pycache__",
                "ln OTHER/a/g g || cp OTHER/a/g g; echo >>g"
            })
    void harmlessCallsOutsideGoOn(String calls) throws IOException {
        expectNoChange(
                PASS, test -> test.check(OLD_OR_NEW).states(1).run("sh", "-ec", expand(calls) + "; " + SAFE_SAVE));
    }

    @Test
    void anAllowedPathIsReallyChanged() throws IOException {
        String command = expand("echo new >OTHER/a/g; sync OTHER/a/g; ") + SAFE_SAVE;
        trial.expect(
                PASS,
                test -> test.allow(other.toString()).check(OLD_OR_NEW).states(1).run("sh", "-ec", command));
        assertThat(Files.readString(other.resolve("a/g")), is("new\n"));
    }
}
