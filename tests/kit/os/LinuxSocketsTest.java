package kit.os;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinuxSocketsTest {
    /** A plain file stands for a link that root may list, and not read. */
    @Test
    void aDescriptorThatCannotBeReadLeavesThePortsUnknown(@TempDir Path proc) throws IOException {
        Files.createFile(Files.createDirectories(proc.resolve("7/fd")).resolve("3"));
        assertThrows(IOException.class, () -> new LinuxSockets(proc).listening(7));
    }

    @Test
    void lingeringSocketsHideNoListenerAndNoConnection(@TempDir Path proc) throws IOException {
        Path descriptors = Files.createDirectories(proc.resolve("7/fd"));
        for (int inode = 1; inode <= 4; inode++) {
            Files.createSymbolicLink(descriptors.resolve("" + inode), Path.of("socket:[" + inode + "]"));
        }
        Path net = Files.createDirectory(proc.resolve("7/net"));
        Files.writeString(net.resolve("tcp"), """
            sl local_address rem_address   st
            0: 0100007F:0050 00000000:0000 0A 0:0 0:0 0 0 0 1
            1: 0100007F:0050 0100007F:1000 06 0:0 0:0 0 0 0 0
            2: 0100007F:0050 0100007F:1001 01 0:0 0:0 0 0 0 2
            3: 0100007F:0050 0100007F:1002 08 0:0 0:0 0 0 0 3
            """);
        Files.writeString(net.resolve("tcp6"), "0: 0:0051 0:0000 0A 0:0 0:0 0 0 0 4\n");
        var sockets = new LinuxSockets(proc);
        assertThat(sockets.listening(7), contains(0x50, 0x51));
        assertThat(sockets.connections(7), contains(new Sockets.Connection(0x50, 0x1001)));
        assertThat(sockets.halfClosed(7), is(1L));
    }
}
