package probe;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import kit.ChildProcess;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class AddressSpaceTest {
    @Test
    void aWriteToAKilledProcessFailsAndDoesNotHang() throws Exception {
        Process process = ChildProcess.of("sleep", "60").start();
        try (var space = new AddressSpace((int) process.pid(), new Catalog())) {
            process.destroyForcibly().waitFor();
            assertTimeoutPreemptively(
                    Duration.ofSeconds(30),
                    () -> assertThrows(IOException.class, () -> space.writeBlock(4096, ByteBuffer.allocate(16))));
        }
    }
}
