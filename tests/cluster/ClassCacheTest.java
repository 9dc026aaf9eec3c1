package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program lists its classes in ordinary runs, and later starts from an archive of them. */
class ClassCacheTest {
    private static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    @TempDir private Path folder;

    private static ChildProcess.Said run(List<String> options) throws IOException {
        List<String> line = new ArrayList<>(List.of(JAVA, "-Xshare:on", "-version"));
        line.addAll(1, options);
        return ChildProcess.run(ChildProcess.of(line));
    }

    @Test void theArchiveWaitsForEnoughUsesAndACompleteList() throws IOException {
        var cache = new ClassCache(folder.resolve("server.jsa"));
        for (int use = 0; use < 2; use++) run(cache.use(List.of(JAVA), 2));
        Path growing = folder.resolve("pid" + ProcessHandle.current().pid() + ".classes");
        Files.write(growing, new byte[1 << 20]);
        assertThat(cache.use(List.of(JAVA), 2), hasItem(startsWith("-XX:DumpLoadedClassList=")));
        assertThat(cache.options(), is(empty()));
        Files.delete(growing);
        assertThat(cache.use(List.of(JAVA), 2), is(empty()));
        assertThat(cache.options(), hasItem(endsWith("server.jsa")));
        assertThat("the JVM accepts it", run(cache.options()).exitCode(), is(0));
    }
}
