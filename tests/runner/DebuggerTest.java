package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** jdb stops a case for longer than its deadline, and the case passes. */
@Tag("long")
class DebuggerTest {
    private static final String AGENT = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:0";

    private SyntheticRepository repository;

    @BeforeEach
    void make() throws IOException {
        repository = new SyntheticRepository();
    }

    @AfterEach
    void delete() {
        repository.close();
    }

    /** The second kind suspends only the case's thread, as VS Code does. */
    @ParameterizedTest
    @ValueSource(strings = {"stop in", "stop thread in"})
    void deadlinesStandStillAtABreakpoint(String stop) throws Exception {
        repository.with("001_steps", "//TIMEOUT 4", "Thread.sleep(500);\nc.check(\"it.holds\", 1, is(1));");
        Process run = repository.java(List.of(AGENT), Map.of(), "cases/001_steps.java");
        try {
            repository.awaitOutput(1, "\n");
            String port = Pattern.compile("address: (\\d+)")
                    .matcher(repository.output())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            String jdb = Path.of(System.getProperty("java.home"), "bin", "jdb").toString();
            var attach = new ProcessBuilder(jdb, "-attach", "127.0.0.1:" + port);
            try (var terminal = new PseudoTerminal(attach, repository.root.resolve("screen"))) {
                terminal.await("main[1]").type(stop + " C001.check\ncont\n").await("Breakpoint hit");
                Thread.sleep(Duration.ofSeconds(5));
                terminal.type("resume\n");
                var ended = repository.await(run);
                assertThat(ended.output(), containsString("[001] PASS"));
            }
        } finally {
            run.destroyForcibly();
        }
    }
}
