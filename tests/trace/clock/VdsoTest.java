package trace.clock;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.RandomAccessFile;
import kit.ChildProcess;
import kit.Unchecked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class VdsoTest {
    @Test
    void aWriteFailsIfTheProcessExitsAfterItsMemoryWasOpened() throws Exception {
        Process process = ChildProcess.of("sleep", "600").start();
        String path = "/proc/" + process.pid() + "/mem";
        try (var memory = Unchecked.orElse(null, () -> new RandomAccessFile(path, "rw"))) {
            assumeTrue(memory != null, "the kernel forbids access to a child's memory");
            process.destroyForcibly().waitFor();
            assertThrows(IOException.class, () -> Vdso.write(memory, 0, new byte[1]));
        } finally {
            process.destroyForcibly();
        }
    }
}
