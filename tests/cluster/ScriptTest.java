package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import kit.Leftovers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The builds of servers do not pile up. */
class ScriptTest {
    @TempDir
    private Path scripts;

    @Test
    void theLongestUnusedBuildGoesWithItsLock() throws IOException {
        for (int i = 0; i <= Script.BUILDS_KEPT; i++) {
            Files.createFile(scripts.resolve("build" + i + ".lock"));
            Path build = Files.createDirectory(scripts.resolve("build" + i));
            Files.setLastModifiedTime(build, FileTime.fromMillis(1000L * (i + 1)));
        }
        Script.prune(scripts);
        assertThat(Leftovers.entries(scripts), hasSize(2 * Script.BUILDS_KEPT));
        assertThat(Files.exists(scripts.resolve("build0")), is(false));
    }
}
