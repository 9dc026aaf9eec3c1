package systems.engine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.Case;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bundled drivers run, each with the release that is named. */
@Tag("long")
class BundledEnginesTest {
    @TempDir
    private Path folder;

    private void passes(String target, Case.Body body) {
        Result result = TestCase.runOn("engine", folder, List.of("--target", target, "--timeout", "600"), body);
        assertThat(result.reason(), result.verdict(), is(Verdict.PASS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2@2.4.240", "rocksdb"})
    void servesConcurrentCallers(String target) {
        passes(target, c -> {
            var store = EmbeddedStore.start(c);
            store.underLoad(() -> store.awaitWrites(100));
        });
    }

    @Test
    void anotherSqliteDoesNotLoadTheNativeLibraryOfTheKit() {
        passes("sqlite@3.51.2.0", c -> {
            long pid = EmbeddedStore.start(c).node(1).process().pid();
            c.check(
                    "library.is-its-own",
                    Files.readString(Path.of("/proc/" + pid + "/maps")),
                    containsString("sqlite-3.51.2.0"));
        });
    }
}
