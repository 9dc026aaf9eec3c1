package kit;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkspaceTest {
    @Test
    void aStoreOfArtifactsTakesEveryName(@TempDir Path run) {
        TestCase.run(run, c -> {
            c.check("it.holds", 1, is(1));
            Files.writeString(c.workspace().file("nodes").resolve("tls: on?.log"), "x");
            Files.writeString(
                    Files.createDirectory(c.workspace().file("a \"b\"")).resolve("1<2|3*.txt"), "y");
        });
        Path folder = run.resolve("999_test");
        assertThat(Leftovers.entries(folder.resolve("nodes")), hasItem(folder.resolve("nodes/tls_ on_.log")));
        assertThat(Leftovers.entries(folder.resolve("a _b_")), contains(folder.resolve("a _b_/1_2_3_.txt")));
    }
}
