package systems.declared;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static systems.declared.SystemFolder.KILL;
import static systems.declared.SystemFolder.PYTHON;
import static systems.declared.SystemFolder.READ;
import static systems.declared.SystemFolder.WRITE;
import static systems.declared.SystemFolder.assertVerdict;
import static systems.declared.SystemFolder.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each generic check is red for a planted defect, and green without one. */
@Tag("long")
class GenericChecksTest {
    private final SystemFolder user;

    GenericChecksTest(@TempDir Path folder) {
        user = new SystemFolder(folder);
    }

    private static final String DELETE = "delete: {http: 'DELETE http://{a}/{value}'}\n";
    private static final String READ_ONE = "read: {http: 'http://{a}/{value}', within-seconds: 1}\n";
    private static final String EVERYTHING = WRITE + DELETE + "check: {http: 'http://{a}/rule'}\n"
            + "read: {http: 'http://{a}/', within-seconds: 1, unique: true}\n";

    @Test
    void aSoundStorePassesSeveralRounds() throws IOException {
        assertVerdict(
                user.replay(store("none") + EVERYTHING, KILL + "; round; clock-step all 700000; " + KILL),
                Verdict.PASS);
        assertThat(user.summary(), stringContainsInOrder("acknowledged values", "deleted values"));
    }

    @ParameterizedTest
    @CsvSource({
        "loses-first, values.are-kept, lost value after a kill",
        "duplicates, values.come-once, more than once",
        "truncates, values.are-intact, damaged value",
        "flips, values.are-intact, damaged value",
        "zeroes, values.are-intact, zero bytes",
        "adds-a-line, values.are-intact, oops",
        "fails-reads-later, values.are-readable, status 400",
        "says-error, values.are-readable, error: loading",
        "forgets-deletes, deletes.stay-deleted, is still there",
        "breaks-rule, checks.succeed, line 7",
        "exits, cluster.no-node-ends-by-itself, code 3"
    })
    void aDefectFailsItsCheck(String defect, String check, String text) throws IOException {
        String requests = defect.equals("loses-first") ? WRITE + READ : EVERYTHING;
        assertVerdict(user.replay(store(defect) + requests, KILL), Verdict.FAIL, check, text);
    }

    @Test
    void theReportShowsAColouredLogLineAsPlainText() throws IOException {
        assertVerdict(user.replay(store("exits") + WRITE + READ, KILL), Verdict.FAIL);
        String report = Files.readString(user.folder().resolve("runs/999_test/finding.json"));
        assertThat(report, containsString("ERROR giving up"));
        assertThat(report, not(containsString("[31m")));
    }

    @Test
    void aServerThatStopsTakingWritesFails() throws IOException {
        Result result = user.replay(store("rejects-later") + WRITE + READ, "await write; kill 1", "--time-scale=0.25");
        assertVerdict(result, Verdict.FAIL, "a write is acknowledged after the faults");
    }

    @Test
    void aLateValueIsNotCalledLost() throws IOException {
        String steps = "await write; kill 1";
        assertVerdict(
                user.replay(store("is-late") + WRITE + READ.replace("1", "3"), steps), Verdict.FAIL, "late value");
        assertVerdict(user.replay(store("is-slow") + WRITE + READ.replace("1", "3"), steps), Verdict.PASS);
    }

    @Test
    void onlyValuesThatALaterClockBringsBackAreSaidToWaitForIt() throws IOException {
        String steps = "clock-step 1 4000; await write; clock-step 1 -4000; await write";
        assertVerdict(
                user.replay(store("waits-for-clock") + WRITE + READ, steps),
                Verdict.FAIL,
                "values.appear-in-time",
                "values wait for a clock");
        assertVerdict(
                user.replay(store("loses-first") + WRITE + READ, steps + "; kill 1"),
                Verdict.FAIL,
                "lost value after a kill");
    }

    @Test
    void aStepThatTheWaitHasMadeUpForIsNotBlamed() throws IOException {
        Result result =
                user.replay(store("is-later") + WRITE + READ.replace("1", "3"), "await write; clock-step 1 -1; kill 1");
        assertVerdict(result, Verdict.FAIL, "lost value after a kill");
    }

    @Test
    void aSmallDifferenceOfClocksIsNotBlamedForASlowRecovery() throws IOException {
        String other = "  b:\n    command: %s ./store.py {client} {data}/file none\n".formatted(SystemFolder.PYTHON);
        String system = store("is-later") + other + WRITE + READ.replace("1", "3");
        Result result = user.replay(system, "await write; clock-step 1 -1; kill 1");
        assertVerdict(result, Verdict.FAIL, "late value", "after the clocks were set to agree");
        assertThat(result.toString(), not(containsString("wait for a clock")));
    }

    @Test
    void valuesThatWaitForAClockAreNotCountedWithALostOne() throws IOException {
        String steps = "await 5 writes; kill 1; recover; await write; clock-step 1 -4000; await write";
        Result result = user.replay(store("loses-first-and-waits-for-clock") + WRITE + READ, steps);
        assertVerdict(result, Verdict.FAIL, "lost value after a kill");
        assertThat(result.checksWith(Verdict.FAIL).toString(), not(containsString(" more")));
    }

    @Test
    void onlyACrashExcusesOnlyYoungValues() throws IOException {
        String requests = WRITE.replace("'}", "', durable-after-seconds: 1}") + READ;
        assertVerdict(user.replay(store("loses-last") + requests, KILL), Verdict.PASS);
        assertVerdict(user.replay(store("loses-first") + requests, KILL), Verdict.FAIL, "after a kill");
        assertVerdict(
                user.replay(store("loses-last") + requests, "await write; idle; wait 200; stop 1"),
                Verdict.FAIL,
                "after a stop");
    }

    @Test
    void valuesCanBeReadOneByOne() throws IOException {
        assertVerdict(user.replay(store("none") + WRITE + DELETE + READ_ONE, KILL), Verdict.PASS);
        assertVerdict(user.replay(store("loses-first") + WRITE + READ_ONE, KILL), Verdict.FAIL, "lost value");
        assertVerdict(user.replay(store("invents") + WRITE + READ_ONE, KILL), Verdict.FAIL, "invented value");
        assertVerdict(user.replay(store("echoes") + WRITE + READ_ONE, KILL), Verdict.ERROR, "never written");
    }

    @Test
    void aReplicaThatLacksAValueHasDiverged() throws IOException {
        String replica =
                "  b:\n    command: " + PYTHON + " ./store.py {client} {a.data}/file loses-first\n    after: a\n";
        String read = "read: {http: 'http://{each}/', each: [a, b], within-seconds: 1}\n";
        Result result = user.replay(store("none") + replica + WRITE + read, "await write; kill 2");
        assertVerdict(result, Verdict.FAIL, "replicas.agree", "is at [a] but not at [b]");
    }

    @Test
    void consumedValuesAddUp() throws IOException {
        user.script(
                "consume",
                "n=$(cat \"$1.seen\" || echo 0)\n"
                        + "tail -n +$((n + 1)) \"$1\"\n"
                        + "wc -l <\"$1\" >\"$1.seen\"\n"
                        + "exec sleep 900");
        String read = "read: {run: './consume {a.data}/file', consumes: true, unique: true}\n";
        assertVerdict(user.replay(store("none") + WRITE + read, KILL + "; round; " + KILL), Verdict.PASS);
    }
}
