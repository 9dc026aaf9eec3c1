package crash.record;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Result;
import kit.TestCase;
import kit.Verdict;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import probe.Probes;

class CallersTest {
    private static final String C = """
        #include <stdio.h>
        __attribute__((noinline)) int drop(void) { return remove("a") == 0; }
        __attribute__((noinline)) int commit(int n) { volatile char scratch[n]; scratch[0] = drop(); return *scratch; }
        int main(int count, char **words) { return !commit(count); }
        """;
    private static final String GO = """
        package main
        import "syscall"
        //go:noinline
        func drop() { syscall.Unlink("a") }
        func main() { drop() }
        """;

    private final Recorder recorder = new Recorder().callers(true);

    @TempDir
    private Path parent;

    private Path folder;

    static final class Dropper {
        public static void main(String[] arguments) throws IOException {
            try (var file = FileChannel.open(Path.of("a"))) {
                file.force(true); // its frames arrive while the call is under way
            }
            Files.delete(Path.of("a"));
        }
    }

    @BeforeEach
    void begin() throws IOException {
        Recordings.assumeTracing();
        folder = Recordings.begin(recorder, parent);
    }

    @AfterEach
    void stop() {
        recorder.close();
    }

    private ProcessBuilder build(String source, String... command) throws IOException {
        assumeTrue(OperatingSystem.onPath(command[0]).isPresent(), command[0] + " is not installed");
        Files.writeString(parent.resolve(command[command.length - 1]), source);
        ChildProcess.output(ChildProcess.of(command).directory(parent.toFile()), Map.of());
        return ChildProcess.of("../program").directory(folder.toFile());
    }

    private List<String> callers(Process process) throws InterruptedException {
        assertThat(process.waitFor(), is(0));
        return ((Event.Call) recorder.end().events().getLast()).callers();
    }

    @Test
    void optimizedCodeIsUnwoundWhileAProbeSharesTheTracer() throws IOException {
        ProcessBuilder program = build(C, "gcc", "-O2", "-o", "program", "main.c");
        Result result = TestCase.run(parent.resolve("run"), c -> {
            var probes = new Probes(c);
            Process process = probes.forNode(Files.createDirectory(parent.resolve("probe")))
                    .start(program, List.of(recorder.newListener()));
            c.check("callers.are-named", callers(process), contains("drop", "commit", "main"));
            c.check("calls.are-seen", probes.reached(), hasItem("commit"));
        });
        assertThat(result.reason() + result.checksWith(Verdict.FAIL), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void aStrippedProgramHasNoCallers() throws Exception {
        assertThat(callers(recorder.start(build(C, "gcc", "-s", "-o", "program", "main.c"))), is(empty()));
    }

    @Test
    void goIsUnwoundEvenIfStripped() throws Exception {
        ProcessBuilder program = build(GO, "go", "build", "-ldflags=-s", "-o", "program", "main.go");
        assertThat(callers(recorder.start(program)), contains("main.drop", "main.main"));
    }

    @Test
    void aJvmNamesItsJavaFrames() throws Exception {
        Path classes = Path.of(Dropper.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        // the JDK reads only the first page of another process's command line
        var jvm = ChildProcess.of(ChildProcess.java("-cp", classes + ":padding".repeat(1000), Dropper.class.getName()));
        assertThat(
                callers(recorder.start(jvm.directory(folder.toFile()))),
                contains(startsWith(Dropper.class.getName() + ".main(")));
    }
}
