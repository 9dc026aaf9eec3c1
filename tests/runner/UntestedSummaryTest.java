package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.Result;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run names the faults that it did not apply, the options that it ignored, and threads of a case that broke. */
class UntestedSummaryTest {
    private static final String HOLDS = "c.check(\"it.holds\", 1, is(1));";

    @TempDir
    Path temp;

    @Test
    void aBrokenSetUpMayNotHaveReachedItsOptions() throws Exception {
        try (var repository = new SyntheticRepository()) {
            repository.with("001_broken", "", "throw new kit.SetupError(\"no server\");");
            assertThat(
                    repository.run("--nodes", "3").output(),
                    allOf(containsString("no server"), not(containsString("Ignored:"))));
        }
    }

    @Test
    void optionsThatNoCaseReadAreNamed() throws Exception {
        try (var repository = new SyntheticRepository()) {
            repository.with("001_plain", "", HOLDS).with("002_reads", "", "c.options().log().runs();" + HOLDS);
            assertThat(
                    repository.run("--nodes", "3", "--runs", "2", "--seed", "1").output(),
                    containsString("Ignored: --nodes (not used"));
        }
    }

    @Test
    void aBugInAThreadOfTheCaseIsAnError() throws Exception {
        try (var repository = new SyntheticRepository()) {
            repository.with("001_bug", "", "Thread.startVirtualThread(() -> ((String) null).length()).join();" + HOLDS);
            assertThat(repository.run().verdicts(), is(Map.of("001_bug", "ERROR")));
        }
    }

    @Test
    void consoleReportsAndJsonListTheFaults() throws Exception {
        try (var repository = new SyntheticRepository()) {
            repository.with("801_kills", "", "c.faultBegins(\"kill\", \"n1\").tookEffect(\"gone\");" + HOLDS);
            Path file = repository.root.resolve("cases/801_kills.java");
            Files.writeString(file, Files.readString(file).replaceFirst("//SYSTEM .*", "//SYSTEM service"));
            var listed = stringContainsInOrder("applied", "kill", "partition", "network().isolate()");
            assertThat(
                    repository
                            .run()
                            .output()
                            .lines()
                            .filter(line -> line.contains("applied"))
                            .toList(),
                    contains(endsWith(": kill; the report lists those not applied")));
            for (String report : List.of("run.json", "report.html", "summary.md"))
                assertThat(Files.readString(repository.root.resolve("runs/latest/" + report)), listed);
        }
    }

    @Test
    void theReasonOfASkippedCaseIsTheRemedy() {
        var skipped = Result.broken("211_cut", "", "MyStore", Verdict.SKIP, "the driver names no peer ports");
        var notApplied =
                FaultCoverage.of(new systems.kv.ThisSystem(), List.of(skipped)).notApplied();
        assertThat(notApplied.get("partition"), is("211_cut was SKIP: the driver names no peer ports"));
        assertThat(notApplied.get("pause"), is("case 231"));
    }

    @Test
    void aResultWithoutTheNewerFieldsOpens() throws IOException {
        Result old = Result.read(Files.writeString(temp.resolve("result.json"), """
            {"name": "001_a", "verdict": "FAIL", "checks": [{"id": "001/a.b", "verdict": "FAIL", "failed": 1,
             "failures": [{"step": "", "asked": [], "expected": "1", "got": "2"}]}]}\
            """));
        assertThat(old.conditions(), is(Result.Conditions.NONE));
        assertThat(old.checks().getFirst().failures().getFirst().got(), is("2"));
    }
}
