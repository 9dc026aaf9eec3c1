package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a reader is shown of a server's log. */
class ServerLogTest {
    @TempDir
    Path folder;

    private List<String> shown(String first, int more) throws IOException {
        Path log = Files.write(
                folder.resolve("log"),
                Stream.concat(first.lines(), IntStream.rangeClosed(1, more).mapToObj(i -> "line " + i))
                        .toList());
        return new ServerLog(log).tail().lines().toList();
    }

    @Test
    void theLastLines() throws IOException {
        assertThat(
                shown("it begins", 100),
                is(IntStream.rangeClosed(81, 100)
                        .mapToObj(i -> "    | line " + i)
                        .toList()));
        assertThat(shown("it begins", 2), contains("    | it begins", "    | line 1", "    | line 2"));
    }

    @Test
    void whatWasNotUnderstoodStandsBeforeAllThatCouldBe() throws IOException {
        List<String> go = shown("served well\nflag provided but not defined: -x\nExample: it -y\nDefault Usage:", 100);
        assertThat(
                go.subList(0, 4),
                contains(
                        "    | flag provided but not defined: -x", "    | Example: it -y", "    | …", "    | line 81"));
        assertThat(
                shown("error: unexpected argument '--x' found\n\nUsage: it [OPTIONS]", 100)
                        .getFirst(),
                is("    | error: unexpected argument '--x' found"));
    }
}
