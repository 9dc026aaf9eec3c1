package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import cluster.Cluster;
import cluster.Node;
import cluster.Port;
import cluster.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Who is to blame when a case cannot go on: until a server has served, its set-up; after that the server, unless machine or user are. */
class BlameTest {
    @TempDir
    Path folder;

    private int runs;

    private Result after(boolean served, Case.Body then) {
        return TestCase.run(folder.resolve("run" + ++runs), c -> {
            c.check("it.serves", true, is(true));
            if (served) c.served();
            then.run(c);
        });
    }

    private static List<String> red(Result result) {
        return result.checksWith(Verdict.FAIL).stream()
                .map(Result.CheckResult::id)
                .toList();
    }

    private static Cluster started(Case c, String program) {
        var node = new Node(
                "n1",
                List.of(Port.free()),
                List.of("sh", "-c", program),
                Map.of(),
                c.workspace().file("n1.log"),
                c.trail());
        var cluster = new Cluster(List.of(c.closeAtEnd(node)));
        node.start();
        return cluster;
    }

    @Test
    void aServerThatDiesHasFailedOnceItServed() {
        Case.Body dies = c -> Wait.until(
                "n1 is there",
                Duration.ofSeconds(20),
                started(c, "echo last words; exit 7"),
                () -> Wait.Seen.notYet("no answer"));
        assertThat(after(false, dies).verdict(), is(Verdict.ERROR));
        Result result = after(true, dies);
        assertThat(red(result), is(List.of("999/cluster.no-node-ends-by-itself")));
        assertThat(result.reason(), containsString("n1 exited with code 7"));
        assertThat("" + result.checksWith(Verdict.FAIL).getFirst().failures(), containsString("last words"));
    }

    @Test
    void aServerThatFallsSilentHasFailed() {
        Case.Body silent = c -> Wait.until(
                "n1 is there", Duration.ofMillis(300), started(c, "sleep 100"), () -> Wait.Seen.notYet("no answer"));
        assertThat(after(false, silent).verdict(), is(Verdict.ERROR));
        assertThat(red(after(true, silent)), is(List.of("999/cluster.answers-in-time")));
    }

    @Test
    void whatACaseCannotReadIsTheServersFault() {
        Case.Body nonsense = c -> Integer.parseInt("<html>");
        assertThat(after(false, nonsense).verdict(), is(Verdict.ERROR));
        Result result = after(true, nonsense);
        assertThat(red(result), is(List.of("999/case.can-go-on")));
        assertThat(result.reason(), containsString("<html>"));
    }

    @Test
    void machineAndUserAreNoFindings() {
        for (Case.Body shortage : List.<Case.Body>of(
                c -> {
                    throw new UncheckedIOException(new IOException("No space left on device"));
                },
                c -> {
                    throw new IllegalStateException("insert: database or disk is full");
                },
                c -> {
                    throw new OutOfMemoryError("Java heap space");
                },
                c -> {
                    throw new UsageError("--runs 0: at least 1");
                },
                c -> {
                    throw new SetupError("port 80 is taken");
                })) assertThat(after(true, shortage).verdict(), is(Verdict.ERROR));
        assertThat(
                after(true, c -> {
                            throw new Skipped("no memory");
                        })
                        .verdict(),
                is(Verdict.SKIP));
    }

    private Result hanging(List<String> header, List<String> flags) throws Exception {
        var options = new Options();
        new CommandLine(options)
                .parseArgs(Stream.concat(
                                Stream.of(
                                        "--run-folder",
                                        folder.resolve("run" + ++runs).toString()),
                                flags.stream())
                        .toArray(String[]::new));
        List<String> lines = Stream.concat(
                        Stream.of("//DESCRIPTION d", "//MAIN X", "//DEPS ../lib/Casebook.java", "//SYSTEM none"),
                        header.stream())
                .toList();
        return new CaseRun(
                        Repository.find(),
                        Header.parse(Path.of("cases/999_test.java"), lines),
                        options,
                        Optional.of(new TestCase.Silent()),
                        () -> 1)
                .run(c -> {
                    c.served();
                    new Semaphore(0).acquire();
                });
    }

    @Test
    void aServerThatHasTheCaseWaitForEverHasFailed() throws Exception {
        assertThat(red(hanging(List.of("//TIMEOUT 1"), List.of())), is(List.of("999/case.ends-in-time")));
        assertThat(
                "whoever shortens the time has no finding",
                hanging(List.of(), List.of("--timeout", "1")).verdict(),
                is(Verdict.ERROR));
    }
}
