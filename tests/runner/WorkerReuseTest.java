package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker is retired after an aborted case or a leftover, since virtual threads may still be running in it. */
@Tag("long")
class WorkerReuseTest {
    private static final String NOTE_WORKER = """
        java.nio.file.Files.writeString(c.workspace().file("worker"), "" + ProcessHandle.current().pid());
        c.check("it.runs", 1, is(1));
        """;

    /** Both cases end in the same way, so their order does not matter. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        PASS  | true  | ''
        ERROR | false | c.kitFailed(new kit.verdict.KitFailure("disk", "it has ended"));
        FAIL  | false | new java.net.ServerSocket(0, 1, java.net.InetAddress.getLoopbackAddress());
        """)
    void onlyACaseThatEndedInOrderHandsOnItsWorker(String verdict, boolean isReused, String ending) throws Exception {
        try (var repository = new SyntheticRepository()) {
            repository.with("001_first", "", NOTE_WORKER + ending).with("002_second", "", NOTE_WORKER + ending);
            var ended = repository.run("--jobs", "1");
            assertThat(ended.output(), List.copyOf(ended.verdicts().values()), is(List.of(verdict, verdict)));
            String first = Files.readString(repository.caseFolder("001_first").resolve("worker"));
            String second = Files.readString(repository.caseFolder("002_second").resolve("worker"));
            assertThat(first.equals(second), is(isReused));
        }
    }
}
