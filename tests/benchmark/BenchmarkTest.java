package benchmark;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.stringContainsInOrder;
import static org.junit.jupiter.api.Assertions.assertEquals;

import benchmark.HuntResult.Finding;
import benchmark.HuntResult.Status;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.Repository;
import kit.text.ResultFile;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scoring, resuming and sharding, with given results in place of hunts. */
class BenchmarkTest {
    static final String BUGS = """
        products:
          store: {case: 248, target: store, subset: true}
          log: {case: 144, driver: Log.java, program: absent-log}
        bugs:
          loss:
            product: store
            summary: Loses writes.
            affected: 1.10
            control: 2.0
            report: no report found
            symptom: {check: durable, text: lost, steps: kill, nodes: 3}
          crash:
            product: store
            summary: Crashes.
            affected: 1.10
            also: "<=2.0"
            report: no report found
            symptom: {check: '.*', text: panic}
          gap:
            product: log
            summary: Skips records.
            affected: 3.0
            also: "<3.0"
            report: https://example.com/1
            unconfirmed: Seen once.
            symptom: {check: gapless}
        """;

    @TempDir
    Path root;

    private final Map<String, HuntResult> results = new HashMap<>();
    private final List<String> hunted = new ArrayList<>();
    private Runnable duringHunt = () -> {};

    @BeforeEach
    void writeBugs() {
        write("tests/tools/real-bugs.yaml", BUGS);
    }

    private void write(String name, String text) {
        ResultFile.keep(root.resolve(name), text.getBytes(StandardCharsets.UTF_8));
    }

    private String path(String name) {
        return root.resolve(name).toString();
    }

    private String run(int exitCode, String... args) {
        hunted.clear();
        Hunter hunter = (trial, _, _) -> {
            hunted.add(trial.name());
            duringHunt.run();
            return results.getOrDefault(trial.name(), complete());
        };
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = new Benchmark(new Repository(root), hunter, out, out).execute(args);
        String printed = bytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, actual, printed);
        return printed;
    }

    private static HuntResult complete(Finding... findings) {
        return new HuntResult(Status.COMPLETE, "", List.of(findings));
    }

    private static Finding finding(String title, String text, int seconds) {
        return new Finding(
                "248/" + title, text, seconds * 1000L, seconds * 2000L, 3, "kill leader", title.endsWith(", known"));
    }

    @Test
    void entriesShareOneHuntAndALedgerHidesNoFind() {
        results.put(
                "store@1.10",
                complete(
                        finding("other (a|b)", "", 1),
                        finding("durable, known", "lost", 2),
                        finding("alive", "panic", 5),
                        finding("durable", "lost", 9)));
        assertThat(
                run(0),
                stringContainsInOrder(
                        "| loss | store@1.10 | found | 2.0 |",
                        "| crash | store@1.10 | found | 5.0 |",
                        "| gap (unconfirmed) | log@3.0 | missed |",
                        "| store@2.0 | no false alarm |",
                        "| 248/other (a\\|b) | 1.0 | no entry |",
                        "2 of 3 found, median 3.5 s; 1 missed, 0 not run"));
        assertEquals(List.of("store@1.10", "store@2.0", "log@3.0"), hunted);
    }

    @ParameterizedTest
    @CsvSource({"durable-too,lost,3,kill", "durable,stale,3,kill", "durable,lost,1,kill", "durable,lost,3,pause"})
    void eachPartOfASymptomMustMatch(String check, String text, int nodes, String steps) {
        results.put("store@1.10", complete(new Finding(check, text, 1, 1, nodes, steps, false)));
        assertThat(run(0), containsString("0 of 3 found; 3 missed"));
    }

    @Test
    void severalSeedsGiveAShareAndMedians() {
        results.put("store@1.10", complete(finding("durable", "lost", 2)));
        results.put("store@1.10-seed3", complete(finding("durable", "lost", 5), finding("durable", "lost", 9)));
        results.put("store@2.0-seed2", complete(finding("durable", "lost", 1)));
        results.put("log@3.0-seed2", HuntResult.notRun(Status.SETUP_ERROR, "no start"));
        String printed = run(1, "--seeds", "3", "--simulate");
        assertThat(
                printed,
                stringContainsInOrder(
                        "| loss | store@1.10 | found in 2 of 3 | 3.5 | 7.0 |",
                        "| crash | store@1.10 | found in 0 of 3 |  |  |",
                        "| found in 0 of 3; 1 not run, set-up error: no start |",
                        "| store@2.0 | false alarm |",
                        "| store@2.0-seed2 | 248/durable |",
                        "2 of 9 found, median 3.5 s; 6 missed, 1 not run",
                        "CPU time to red: median 7.0 s",
                        "each of 3 seeds, in simulation"));
        assertThat(printed, endsWith(run(1, "--report", path("runs/benchmark"))));
        run(1, "--seeds", "3", "--simulate");
        assertEquals(List.of("log@3.0-seed2"), hunted);
        assertThat(run(2, "--seeds", "3"), containsString("cannot mix"));
        assertThat(run(2, "--simulate"), containsString("cannot mix"));
    }

    @Test
    void aResultWithoutSeedsOrCpuTimeIsStillReported() {
        write("older/log@3.0.json", """
            {"conditions": {"code": "a", "budgetMs": 1000}, "selection": ["144", "--driver", "Log.java"],
             "result": {"status": "COMPLETE", "reason": "", "findings": [
              {"title": "gapless", "counterexample": "", "firstMs": 500, "nodes": 3, "steps": "", "inLedger": false}]}}
            """);
        assertThat(run(0, "--only", "log", "--report", path("older")), containsString("| found | 0.5 |  |"));
    }

    @Test
    void aScoreBelowTheMinimumIsRed() {
        results.put("log@3.0", complete(finding("gapless", "", 1)));
        run(0, "--min", "1");
        assertThat(run(1, "--min", "2"), containsString("only 1 bugs were found"));
    }

    @Test
    void oneFindingCountsForOneBug() {
        results.put("store@1.10", complete(finding("durable", "lost in a panic", 1)));
        assertThat(run(0), containsString("1 of 3 found"));
    }

    @ParameterizedTest
    @CsvSource({
        "durable,lost,1,false alarm",
        "gapless,bug of another product,1,false alarm",
        "alive,panic,0,known bug crash",
        "'fresh, known',stale,0,ledger row"
    })
    void aRedControlIsAFalseAlarmUnlessItIsKnown(String title, String text, int alarms, String meaning) {
        results.put("store@2.0", complete(finding(title, text, 1)));
        assertThat(
                run(alarms),
                stringContainsInOrder("| 1.0 | " + meaning, "0 of 3 found", "Controls: " + alarms + " of 1"));
    }

    @Test
    void aResumedRunRepeatsOnlyReleasesThatHadNoAttempt() {
        results.put("store@1.10", new HuntResult(Status.UNDECIDED, "slow", List.of(finding("alive", "panic", 1))));
        results.put("store@2.0", HuntResult.notRun(Status.SETUP_ERROR, "no start"));
        results.put("log@3.0", HuntResult.notRun(Status.MISSING, "absent"));
        assertThat(
                run(3),
                stringContainsInOrder(
                        "not run, undecided: slow",
                        "not run, release missing: absent",
                        "not run, set-up error: no start",
                        "0 missed, 2 not run",
                        "false alarm; 1 not run"));
        results.clear();
        assertThat(run(1), containsString("1 of 3 found, median 1.0 s; 1 missed, 1 not run"));
        assertEquals(List.of("store@2.0", "log@3.0"), hunted);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lib/hunt/Hunt.java", "drivers/Store.java", "expected/store.yaml", "Log.java"})
    void resultsOfOtherCodeAreNotResumed(String file) {
        run(0, "--subset");
        assertEquals(List.of("store@1.10", "store@2.0"), hunted);
        write(file, "changed");
        assertThat(run(2, "--only", "log"), containsString("cannot mix"));
        assertEquals(List.of(), hunted);
    }

    @Test
    void resultsOfAnotherBudgetOrHuntAreRefused() {
        run(0, "--only", "store@2.0");
        assertThat(run(2, "--minutes", "2"), stringContainsInOrder("120.0 s", "60.0 s"));
        run(0, "--only", "log", "--minutes", "2", "--results", path("long"));
        assertThat(run(2, "--report", path("long") + "," + path("runs/benchmark")), containsString("cannot mix"));
        write("tests/tools/real-bugs.yaml", BUGS.replace("248", "802"));
        assertThat(run(2), containsString("is from the hunt [248"));
    }

    @Test
    void anEditDuringAHuntDiscardsIt() {
        duringHunt = () -> write("drivers/Store.java", "changed");
        assertThat(run(2), containsString("the checkout has changed"));
        assertThat(run(0), containsString("3 of 3 hunts to run"));
    }

    @Test
    void mergedShardsGiveTheWholeScore() {
        results.put("log@3.0", complete(finding("gapless", "", 4)));
        run(0, "--shard", "1/2", "--results", path("a"));
        assertEquals(List.of("store@1.10", "log@3.0"), hunted);
        run(0, "--shard", "2/2", "--results", path("b"));
        assertEquals(List.of("store@2.0"), hunted);
        assertThat(run(3, "--report", path("a")), containsString("| store@2.0 | not run, no result |"));
        assertThat(run(0), endsWith(run(0, "--report", path("a") + "," + path("b"))));

        results.clear();
        run(0, "--results", path("b"));
        assertThat(run(2, "--report", path("a") + "," + path("b")), containsString("a second result for log@3.0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "{\"conditions\":"})
    void aDamagedResultIsNamed(String content) {
        write("runs/benchmark/log@3.0.json", content);
        assertThat(run(2), containsString("log@3.0.json is not a readable result"));
    }

    @ParameterizedTest
    @CsvSource({
        "--only stor,2,matches none of",
        "--minutes 0,2,more than 0",
        "--seeds 0,2,at least 1",
        "--report . --simulate,2,hunts nothing",
        "--shard 3/2,2,not a shard",
        "--shard 4/4,4,no release is selected",
        "--report absent,2,no such folder",
        "--report . --minutes 2,2,hunts nothing",
        "--bugs absent,2,no such file",
        "subjects,2,give either",
        "absent 248,2,cannot read absent"
    })
    void aWrongCommandLineHuntsNothing(String line, int exitCode, String message) {
        assertThat(run(exitCode, StringUtils.split(line)), containsString(message));
        assertEquals(List.of(), hunted);
    }
}
