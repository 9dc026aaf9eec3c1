package crash.command;

import static kit.Verdict.FAIL;
import static kit.Verdict.PASS;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import crash.record.Recorder;
import java.nio.file.Path;
import kit.Verdict;
import kit.os.BootId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import simulation.Programs;

/** A program sees in a crash state what it would see after a real crash, also beside the bytes of its files. */
@Tag("long")
class RealCrashTest {
    private static final String BOOT_ID = "/proc/sys/kernel/random/boot_id";

    private Trial trial;

    @BeforeEach
    void prepare(@TempDir Path temporary) {
        assumeTrue(Recorder.unavailable().isEmpty(), "this machine cannot trace");
        trial = new Trial(temporary);
    }

    private String expect(Verdict verdict, String fault, String script, String check) {
        return trial.expect(verdict, test -> test.faults(fault).check(check).run("sh", "-ec", script));
    }

    @ParameterizedTest
    @CsvSource({"kill, %y", "power-loss, %y", "kill, %x%z%w", "power-loss, %x%z%w"})
    void filesKeepTheirTimes(String fault, String times) {
        expect(
                PASS,
                fault,
                "echo new >g; sync g; stat -c " + times + " g >draft; sleep 0.02; sync draft; mv draft time; sync .",
                "test ! -e time || test \"$(stat -c " + times + " g)\" = \"$(cat time)\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "echo new >g; sleep 0.02; chmod $(stat -c %a g) g",
                "echo new >g; sleep 0.02; chown $(id -u) g",
                "echo new >g; sleep 0.02; truncate -s 4 g",
                "echo new >g; sleep 0.02; fallocate -l 1 g",
                "ln -s f g",
                "ln -s f g; touch -h -d 2000-01-01 g"
            })
    void aChangeOfOnlyTheTimesSurvivesAKill(String script) {
        expect(
                PASS,
                "kill",
                script + "; stat -c %y%z g >draft; sleep 0.02; mv draft time",
                "test ! -e time || test \"$(stat -c %y%z g)\" = \"$(cat time)\"");
    }

    /** The check takes a file with the noted number for the noted file. An open file keeps its number. */
    @ParameterizedTest
    @CsvSource({"true, FAIL", "exec 3<a, PASS"})
    void aNewFileGetsTheNumberOfADeletedOneAsOnExt4(String use, Verdict verdict) {
        expect(
                verdict,
                "kill",
                "echo old >a; stat -c %i a >draft; mv draft number; " + use + "; rm a; echo new >b; mv b a; rm number",
                "test ! -e number || test ! -e a || test $(stat -c %i a) != $(cat number) || grep -q old a");
    }

    @Test
    void filesKeepTheirInodeNumbers() {
        trial.write("position", "");
        String isKnown = "test $(stat -c %i f) = " + trial.inodeOf("f");
        expect(
                PASS,
                "kill",
                isKnown + "; echo line >log; stat -c %i log >draft; mv draft position; mv log log.1; touch log",
                isKnown + " && { test ! -s position || grep -q line $(find . -inum $(cat position)) /dev/null; }");
    }

    @Test
    void aKillAfterATouchIsAStateOfItsOwn() {
        trial.write("stamp", "");
        String script = "touch -d 2100-01-01 stamp; mv f done";
        String result = expect(FAIL, "kill", script, "test -e done || test $(stat -c %Y stamp) -lt 4000000000");
        assertThat(result, containsString("a kill came between the utimes of `stamp` and the rename to `done`"));
    }

    @Test
    void aPowerLossAfterFdatasyncKeepsNewBytesWithTheOldTime() {
        String script = "touch -d 2000-01-01 f; sync f; echo new | dd of=f conv=notrunc,fdatasync";
        String check = "grep -q old f || { grep -q new f && test $(stat -c %Y f) -gt 1000000000; }";
        String result = trial.expect(
                FAIL, test -> test.faults("kill", "power-loss").check(check).run("sh", "-ec", script));
        assertThat(result, containsString("a file has an older time of modification"));
    }

    @Test
    void aPowerLossCanKeepANewTimeWithTheOldBytes() {
        String script = "touch -r f before; sync before .; sleep 0.02; echo new | dd of=f conv=notrunc";
        String check = "grep -q new f || { grep -q old f && { test ! -e before || test ! f -nt before; }; }";
        String result = trial.expect(
                FAIL, test -> test.faults("kill", "power-loss").check(check).run("sh", "-ec", script));
        assertThat(result, containsString("a write to `f` was lost, but the file's new size or time reached the disk"));
    }

    @Test
    void aPowerLossCanKeepEachOfSeveralTimesWithTheOldBytes() {
        String script = "for year in 2001 2002 2003; do touch -d $year-06-01 f; mkdir d; rmdir d; done; : >end; rm end";
        String check = "grep -q old f && ! stat -c %y f | grep -q ^2002";
        expect(FAIL, "power-loss", script, check);
    }

    @Test
    void aWatchSeesNoReadOfTheRecorder() {
        String program = Programs.compile("fallbacks").toString();
        expect(
                PASS,
                "kill",
                program + " watch >draft; mv draft events",
                "test ! -e events || grep -qx '0x100 0x20 0x2 0x8 ' events");
    }

    @Test
    void aWatchForReadsOfAMappedFileIsRefused() {
        String result = expect(Verdict.ERROR, "kill", Programs.compile("fallbacks") + " watch-mapped", "grep old f");
        assertThat(result, containsString("it watches mapped for reads with inotify"));
    }

    @Test
    void aCheckOfAFileThatIsDeletedAgainCanFail() {
        expect(PASS, "kill", "echo a >draft; mv draft lock; rm lock", "test ! -e lock || grep -qx a lock");
    }

    @ParameterizedTest
    @CsvSource({"kill, PASS", "power-loss, FAIL"})
    void onlyAPowerLossChangesTheBootId(String fault, Verdict verdict) {
        assumeTrue(BootId.unavailable().isEmpty(), "needs user namespaces");
        String script = "cat " + BOOT_ID + " >draft; sync draft; mv draft boot; sync .";
        expect(verdict, fault, script, "test ! -e boot || grep -qf boot " + BOOT_ID);
    }

    @ParameterizedTest
    @CsvSource({"4096, PASS", "8192, FAIL"})
    void aKillEndsAWriteBetweenPages(int bytes, Verdict verdict) {
        trial.write("f", "o".repeat(bytes));
        trial.write("new", "n".repeat(bytes));
        String script = "dd if=new of=f conv=notrunc bs=" + bytes;
        String result = expect(verdict, "kill", script, "grep -qxE 'o+|n+' f");
        if (verdict == FAIL) assertThat(result, containsString("a kill ended a write to `f`"));
    }

    @Test
    void aRenameWithoutAnySyncCanLeaveZeros() {
        expect(FAIL, "torn-write", "echo new >tmp; mv tmp f", Trial.OLD_OR_NEW);
    }

    @Test
    void aSampleOfTornWritesIsEnoughForAPass() {
        String script = "head -c 200K /dev/urandom >tmp; sync tmp; mv tmp g";
        String result = trial.expect(
                PASS,
                test -> test.check((folder, _) -> {
                            var saved = folder.resolve("g").toFile();
                            return !saved.exists() || saved.length() == 200 << 10;
                        })
                        .run("sh", "-ec", script));
        assertThat(result, containsString("the torn writes are a sample"));
    }

    @ParameterizedTest
    @CsvSource({
        "covers-earlier-writes, PASS",
        "acknowledges-later-writes, FAIL",
        "acknowledges-before-the-return, FAIL",
        "msync-of-writable-file, PASS",
        "msync-of-read-only-file, FAIL"
    })
    void aSyncCoversWhatItDoesOnLinux(String mode, Verdict verdict) {
        String check = "n=$(tail -n 1 \"$PRINTED\"); test $(grep -ac record f) -ge ${n:-0}";
        expect(verdict, "power-loss", "exec " + Programs.compile("syncs") + " " + mode, check);
    }

    @Test
    void syncfsCoversTheFileSystemOfTheRealFolder(@TempDir(factory = Trial.InMemory.class) Path inMemory) {
        String check = "! grep -q saved \"$PRINTED\" || grep -q new f";
        var elsewhere = new Trial(inMemory);
        String script = "echo new >f; sync -f " + elsewhere.root + "; echo saved";
        elsewhere.expect(PASS, test -> test.faults("power-loss").check(check).run("sh", "-ec", script));
    }
}
