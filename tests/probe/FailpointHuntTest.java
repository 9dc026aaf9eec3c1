package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import driver.FaultModel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import systems.service.Service;

@Tag("long")
class FailpointHuntTest {
    @TempDir
    private Path folder;

    private FaultModel model = FaultModel.STANDARD;
    private String script = "exec \"$0\" \"$1\"";

    private Result hunt(String name, String... flags) {
        Case.Body body = c -> Service.of(c)
                .onLoopback()
                .tolerates(model)
                .command(n -> List.of("sh", "-c", script, folder + "/server", n.folder() + "/accounts"))
                .ready(node ->
                        Subjects.log(node).contains("open") && node.process().runsFor(Duration.ofMillis(200)))
                .hunt((cluster, round) -> {
                    cluster.clients(1, (_, _) -> {});
                    round.applyFaults();
                    cluster.stopClients();
                    c.check("node.runs", cluster.node(1).runs(), is(true));
                });
        return TestCase.run(
                folder.resolve(name),
                Stream.concat(Stream.of("--timeout=300"), Stream.of(flags)).toList(),
                body);
    }

    @ParameterizedTest
    @CsvSource({"--keep-going, true", "--no-probes, false"})
    void aHuntHasCoverageUnlessProbesAreOff(String flag, boolean covered) throws IOException {
        new Subjects(folder).build("gcc -o server window.c");
        Result result = hunt("run", "--faults=pause", "--minutes=0", flag);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(Files.exists(folder.resolve("run/999_test/functions.json")), is(covered));
    }

    @Test
    void aServerThatRefusesATracerIsHuntedWithoutOne() throws IOException {
        new Subjects(folder).build("gcc -o server window.c");
        script = "grep -q 'TracerPid:.0$' /proc/self/status && " + script;
        Result result = hunt("run", "--faults=pause", "--minutes=0");
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
        assertThat(result.notes().toString(), containsString("trying without probes"));
    }

    @Test
    void aPowerLossThatMissesTheDataIsNoHit() throws IOException {
        new Subjects(folder).build("gcc -o server rare.c");
        script = "echo open; " + script;
        Result result = hunt("run", "--faults=power-off-at", "--minutes=0");
        Assumptions.assumeFalse(result.notes().toString().contains(" disk faults: "), "needs lossy disks");
        assertThat(result.reason(), containsString("power-off-at never hit the server"));
    }

    @Test
    void aServerThatNeedNotSurviveAKillGetsNoneAtAFunction() throws IOException {
        new Subjects(folder).build("gcc -o server window.c");
        model = model.without("kill");
        Result result = hunt("run", "--faults=kill-at", "--minutes=0");
        assertThat(result.reason(), containsString("kill is outside the fault model"));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
    }

    @Test
    void aDefaultHuntDrawsAFunctionAndNamesSavesAndReplaysIt() throws IOException {
        new Subjects(folder).build("gcc -g -o server window.c");
        model = new FaultModel(false, Set.of("kill"), Set.of());
        Result found = hunt("first", "--seed=1", "--choose=disk-mode=real", "--shrink-minutes=0");
        // only a failpoint meets the window, so the control without probes cannot confirm the crash
        assertThat(found.reason(), found.verdict(), is(Verdict.INCONCLUSIVE));
        assertThat(found.reason(), containsString("node exited with code 3; unconfirmed"));
        assertThat(found.notes().toString(), containsString("at credit (window.c:9)"));
        Path files = folder.resolve("first/999_test");
        assertThat(Files.readString(files.resolve("functions.json")), containsString("\"debit\""));
        assertThat(Files.readString(files.resolve("schedule.json")), containsString(" credit 1 "));

        Result replayed = hunt("again", "--schedule=" + files.resolve("schedule.json"));
        assertThat(replayed.reason(), containsString("exited with code 3"));
    }
}
