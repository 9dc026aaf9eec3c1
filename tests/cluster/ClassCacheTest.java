package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.*;

import compile.Javac;
import compile.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.spi.ToolProvider;
import kit.ChildProcess;
import kit.cleanup.SharedProcesses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program lists its classes in ordinary runs, and later starts from an archive of them. */
@Tag("long")
class ClassCacheTest {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    @TempDir
    private Path folder;

    private static ChildProcess.Said run(List<String> options) throws IOException {
        List<String> line = new ArrayList<>(List.of(JAVA, "-Xshare:on", "-version"));
        line.addAll(1, options);
        return ChildProcess.run(ChildProcess.of(line));
    }

    @Test
    void theArchiveWaitsForEnoughUsesAndACompleteList() throws IOException {
        var cache = new ClassCache(folder.resolve("server.jsa"));
        for (int use = 0; use < 2; use++) run(cache.use(List.of(JAVA), 2));
        Path growing = folder.resolve("pid" + ProcessHandle.current().pid() + ".classes");
        Files.write(growing, new byte[1 << 20]);
        assertThat(cache.use(List.of(JAVA), 2), hasItem(startsWith("-XX:DumpLoadedClassList=")));
        assertThat(cache.options(), is(empty()));
        Files.delete(growing);
        assertThat(cache.use(List.of(JAVA), 2), hasItem(endsWith("server.jsa")));
        assertThat("the JVM accepts it", run(cache.options()).exitCode(), is(0));
    }

    @Test
    void aJvmThatWaitsMakesItOnceForAServerInUse() throws IOException {
        var cache = new ClassCache(folder.resolve("server.jsa"));
        run(cache.use(List.of(JAVA), 9));
        assertThat("used once", cache.writeIfUsedSince(0, 2, List.of(), List.of(JAVA)), is(false));
        run(cache.use(List.of(JAVA), 9));
        long later = System.currentTimeMillis() + 1000;
        assertThat("not used since", cache.writeIfUsedSince(later, 2, List.of(), List.of(JAVA)), is(false));
        assertThat(cache.writeIfUsedSince(0, 2, List.of(), List.of(JAVA)), is(true));
        assertThat(cache.options(), hasItem(endsWith("server.jsa")));
        assertThat("made already", cache.writeIfUsedSince(0, 2, List.of(), List.of(JAVA)), is(false));
    }

    @Test
    void theArchiveHasTheLambdasOfAllRunsThoughTheyWereKilled() throws IOException {
        Path source = Files.writeString(folder.resolve("Killed.java"), """
            class One { static Runnable work = () -> {}; }
            class Two { static Runnable work = () -> {}; }
            class Killed {
                static void main(String[] names) throws Exception {
                    for (String name : names) Class.forName(name);
                    new ProcessBuilder("sh", "-c", "kill -9 " + ProcessHandle.current().pid()).start().waitFor();
                }
            }\
            """);
        Path classes = Javac.SHARED.compile(Source.all(List.of(source)), "", folder.resolve("classes"));
        String jar = folder.resolve("killed.jar").toString();
        ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "cf", jar, "-C", "" + classes, ".");
        var script = new Script(
                List.of(JAVA, "-Xlog:class+load", "-cp", jar, "Killed"), new ClassCache(folder.resolve("server.jsa")));
        String said = "";
        for (var names : List.of(List.of("One"), List.of("Two"), List.of("One", "Two")))
            said = ChildProcess.run(ChildProcess.of(new Program(script.command(2)).with(names)))
                    .text();
        assertThat(
                said.lines()
                        .filter(line -> line.matches(".* (One|Two)\\$\\$Lambda.*"))
                        .toList(),
                contains(endsWith("shared objects file"), endsWith("shared objects file")));
    }

    @Test
    void aWriterThatACommandEndsWasNoAttempt() throws Exception {
        var cache = new ClassCache(folder.resolve("server.jsa"));
        for (int use = 0; use < 2; use++) run(cache.use(List.of(JAVA), 9));
        List<String> sleep = List.of("sh", "-c", "exec sleep 60");
        var slow = new FutureTask<>(() -> cache.writeIfUsedSince(0, 2, sleep, List.of(JAVA)));
        Thread writing = Thread.ofPlatform().start(slow);
        while (!writing.join(Duration.ofMillis(100))) SharedProcesses.endAll();
        assertThat(slow.get(), is(true));
        assertThat(cache.options(), is(empty()));
        assertThat(cache.use(List.of(JAVA), 0), hasItem(endsWith("server.jsa")));
    }
}
