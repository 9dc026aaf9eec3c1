package toxiproxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which Toxiproxy a case gets, and that it says so. */
class ToxiproxyServerTest {
    @TempDir
    Path temp;

    private Result found(String... flags) throws IOException {
        return TestCase.run(temp, List.of(flags), c -> {
            var server = ToxiproxyServer.of(c);
            c.check(
                    "server.answers",
                    new ProxyApi(server.host(), server.port()).proxies().isEmpty(),
                    is(true));
        });
    }

    private String log() throws IOException {
        return Files.readString(temp.resolve("999_test/case.log"));
    }

    @Test
    void theWordChoosesTheEmbeddedOne() throws IOException {
        assertThat(found("--toxiproxy-bin", "embedded").verdict(), is(Verdict.PASS));
        assertThat(log(), matchesPattern("(?s).*toxiproxy: embedded\n.*"));
    }

    @Test
    void aGivenOneIsStartedAndEnds() throws IOException {
        assertThat(found("--toxiproxy-bin", RealToxiproxy.binary()).verdict(), is(Verdict.PASS));
        assertThat(log(), stringContainsInOrder("toxiproxy: 127.0.0.1:", "as given)", "toxiproxy ended"));
    }

    @Test
    void aFileThatIsNoneIsAnError() throws IOException {
        var result = found("--toxiproxy-bin", temp.resolve("none").toString());
        assertThat(result.verdict(), is(Verdict.ERROR));
        assertThat(result.reason(), containsString("or 'embedded'; " + temp.resolve("none") + ": no such file"));
    }
}
