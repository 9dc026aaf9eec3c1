package probe;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import driver.FaultModel;
import fault.Failpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import systems.service.Service;

@Tag("long")
class FailpointHuntTest {
    @TempDir
    private Path folder;

    private FaultModel model = FaultModel.STANDARD;

    private Result hunt(String name, String... flags) {
        Case.Body body = c -> Service.of(c)
                .onLoopback()
                .tolerates(model)
                .command(n -> List.of(folder + "/server", n.folder() + "/accounts"))
                .ready(node -> Failpoint.unavailable(node.process()).isEmpty()
                        && node.process().runsFor(Duration.ofMillis(200)))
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

    @Test
    void aServerThatNeedNotSurviveAKillGetsNoneAtAFunction() throws IOException {
        new Subjects(folder).build("gcc -o server window.c");
        model = model.without("kill");
        Result result = hunt("run", "--faults=kill-at", "--minutes=0");
        assertThat(result.reason(), containsString("kill is outside the fault model"));
        assertThat(result.verdict(), is(Verdict.INCONCLUSIVE));
    }

    @Test
    void aDrawnFunctionIsFoundNamedSavedAndReplayed() throws IOException {
        new Subjects(folder).build("gcc -g -o server window.c");
        Result found = hunt("first", "--seed=1", "--faults=kill-at", "--shrink-minutes=0");
        assertThat(found.reason(), found.verdict(), is(Verdict.FAIL));
        assertThat(found.notes().toString(), containsString("at credit (window.c:9)"));
        Path files = folder.resolve("first/999_test");
        assertThat(Files.readString(files.resolve("functions.json")), containsString("\"debit\""));
        assertThat(Files.readString(files.resolve("schedule.json")), containsString(" credit 1 "));

        Result replayed = hunt("again", "--schedule=" + files.resolve("schedule.json"));
        assertThat(replayed.checksWith(Verdict.FAIL).toString(), containsString("exited with code 3"));
    }
}
