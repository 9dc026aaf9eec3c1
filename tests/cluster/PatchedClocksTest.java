package cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.Unchecked;
import kit.os.OperatingSystem;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@Tag("long")
@EnabledOnOs(OS.LINUX)
class PatchedClocksTest {
    /** It stays alive without an address space while the kernel frees its memory. */
    private static final String SLOW_TO_EXIT = "data = b'x' * (512 << 20); print('ready', flush=True); input()";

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
