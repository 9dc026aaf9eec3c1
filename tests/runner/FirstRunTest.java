package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import compile.FileGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import kit.Repository;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run says what it fetches, builds and waits for, while it does so. */
@Tag("long")
class FirstRunTest {
    private SyntheticRepository repository;

    @BeforeEach
    void make() throws IOException {
        repository = new SyntheticRepository();
    }

    @AfterEach
    void remove() {
        repository.close();
    }

    private List<String> told() throws Exception {
        var ended = repository.run();
        assertThat(ended.output(), ended.exitCode(), is(0));
        return ended.output()
                .lines()
                .filter(line -> line.matches("\\[001] [a-z].*"))
                .toList();
    }

    @Test
    void theBuildOfAServerIsToldOnce() throws Exception {
        Files.createSymbolicLink(
                repository.root.resolve("jbang"), Repository.find().jbang());
        Files.writeString(repository.root.resolve("Idle.java"), "//JAVA 25+\nclass Idle { void main() {} }");
        repository.with("001_server", "", """
            var script = cluster.Script.of("Idle.java", c.repository(), java.util.Map.of());
            c.check("server.is-built", script.command(), hasItem("Idle"));
            """);
        assertThat(told(), contains("[001] fetching the libraries of Idle.java", "[001] compiling Idle.java"));
        assertThat(told(), is(empty()));
    }

    @Test
    void aWaitIsToldBeforeItEnds() throws Exception {
        repository.with("001_server", "", """
            var folder = compile.KeptFolder.of(c.repository().root().resolve("programs"), f -> f.toFile().mkdir());
            c.check("folder.is-made", folder.toFile().exists(), is(true));
            """);
        Path lock = repository.root.resolve("programs.lock");
        Process run;
        try (var _ = FileGuard.hold(lock, Duration.ZERO, "tests")) {
            run = repository.start(Map.of());
            repository.awaitOutput(1, "[001] waiting while another case makes programs");
        }
        assertThat(repository.await(run).exitCode(), is(0));
    }
}
