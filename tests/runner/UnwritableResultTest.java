package runner;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A file in the place of a folder stands for a full disk. */
class UnwritableResultTest {
    private static final String RETRYING = "; retrying for up to a minute";

    /** The case's hook keeps its worker alive for as long as the write is retried. */
    private static String caseThatWrites(Path result, Path marker) {
        return """
            var writer = Thread.currentThread();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> kit.Unchecked.await(writer::join)));
            try {
                kit.text.ResultFile.keep(java.nio.file.Path.of("%s"), new byte[1]);
            } catch (java.io.UncheckedIOException e) {
                java.nio.file.Files.writeString(java.nio.file.Path.of("%s"), "gave up");
            }
            """.formatted(result, marker);
    }

    @Test
    void theConsoleNamesAWorkersFailedWriteAndASignalEndsTheRetries() throws Exception {
        try (var repository = new SyntheticRepository()) {
            Path disk = Files.writeString(repository.root.resolve("disk"), "");
            Path result = disk.resolve("result.json");
            repository.with("001_writes", "", caseThatWrites(result, disk));
            Process runner = repository.start(Map.of());
            try {
                while (runner.isAlive() && !repository.output().contains(RETRYING)) Thread.sleep(20);
            } finally {
                runner.destroy();
            }
            var ended = repository.await(runner);
            assertThat(
                    ended.output()
                            .lines()
                            .filter(line -> line.endsWith(RETRYING))
                            .toList(),
                    contains("cannot write " + result + ": java.nio.file.FileAlreadyExistsException: " + disk
                            + RETRYING));
            assertThat(ended.exitCode(), is(143));
            assertThat(Files.readString(disk), is("gave up"));
        }
    }
}
