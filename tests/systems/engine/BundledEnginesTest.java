package systems.engine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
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
import runner.UserFolder;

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

    /** It takes the runner, whose workers pass the path of that library on to their children. */
    @Test
    void anotherSqliteDoesNotLoadTheNativeLibraryOfTheKit() throws IOException {
        Files.writeString(folder.resolve("Older.java"), """
            //DEPS org.xerial:sqlite-jdbc:3.51.2.0
            public class Older extends driver.JdbcEngine {
                public String url() { return "jdbc:sqlite:{data}/db"; }

                protected void configure(java.sql.Connection db, Settings settings) throws java.sql.SQLException {
                    throw new java.sql.SQLException("runs " + db.getMetaData().getDatabaseProductVersion());
                }
            }
            """);
        assertThat(new UserFolder(folder).run("801 --driver Older.java", 3), containsString("runs 3.51.2"));
    }
}
