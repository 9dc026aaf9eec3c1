package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import kit.ChildProcess;
import kit.Patience;
import kit.Result;
import kit.Skipped;
import kit.TestCase;
import kit.Unchecked;
import kit.Verdict;
import kit.os.OperatingSystem;
import kit.os.ProcessTable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@EnabledOnOs(OS.LINUX)
class PatchedClocksTest {
    /** It stays alive without an address space while the kernel frees its memory. */
    private static final String SLOW_TO_EXIT = "data = b'x' * (512 << 20); print('ready', flush=True); input()";

    private static final String WITHOUT_MAIN_THREAD = """
        import ctypes, threading, time
        threading.Thread(target=time.sleep, args=[600]).start()
        ctypes.CDLL(None).pthread_exit(None)
        """;

    @Test
    void aProcessWithoutItsMainThreadIsNotPassedOver() throws IOException {
        assumeTrue(OperatingSystem.onPath("python3").isPresent(), "no python3 on the PATH");
        String mark = UUID.randomUUID().toString();
        ProcessBuilder builder = ChildProcess.of("python3", "-c", WITHOUT_MAIN_THREAD);
        builder.environment().put("MARK", mark);
        Process process = builder.start();
        try {
            String state = Patience.lastWhile(
                    it -> !it.equals("Z"), Duration.ofSeconds(20), () -> ProcessTable.state(process.pid()));
            assertThat(state, is("Z"));
            var clocks = new PatchedClocks(() -> List.of(process.toHandle()));
            assertAll(
                    () -> assertThat(
                            assertThrows(Skipped.class, clocks::restore).getMessage(), containsString("main thread")),
                    () -> assertThat("cleanup finds it", ProcessTable.startedWith(mark), contains(process.toHandle())));
        } finally {
            process.destroyForcibly();
        }
    }

    /** Otherwise its keeper could deadlock with the node's close. */
    @Test
    void aClockIsSetWhileItsNodeIsLocked(@TempDir Path folder) {
        Result result = TestCase.run(folder, c -> {
            Node node = c.closeAtEnd(new Node(c, "n1", List.of(), List.of("sleep", "600"), Map.of()));
            node.start();
            Thread step = Thread.ofPlatform().unstarted(() -> node.clock().step(Duration.ofHours(1)));
            synchronized (node) {
                step.start();
                c.check("clock.is-set", step.join(Duration.ofSeconds(20)), is(true));
            }
            step.join();
        });
        assertThat(result.toString(), result.verdict(), is(Verdict.PASS));
    }

    @Test
    void anExitingProcessIsNoRefusalByTheKernel() throws IOException {
        assumeTrue(OperatingSystem.onPath("python3").isPresent(), "no python3 on the PATH");
        Process process = ChildProcess.of("python3", "-c", SLOW_TO_EXIT).start();
        List<ProcessHandle> processes = List.of(process.toHandle());
        Path auxv = Path.of("/proc/" + process.pid() + "/auxv");
        var clocks = new PatchedClocks(() -> processes);
        try {
            assertThat(process.inputReader().readLine(), is("ready"));
        } finally {
            process.destroyForcibly();
        }
        while (process.isAlive() && Unchecked.orElse(0, () -> Files.readAllBytes(auxv).length) > 0) Thread.onSpinWait();
        assertDoesNotThrow(clocks::restore);
    }
}
