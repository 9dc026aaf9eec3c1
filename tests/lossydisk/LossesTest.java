package lossydisk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.endsWith;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LossesTest {
    private final Disk disk;

    LossesTest(@TempDir Path folder) throws IOException {
        for (String name : List.of("a", "b")) Files.writeString(folder.resolve(name), "x".repeat(20_000));
        disk = new Disk(folder);
    }

    private void write(String path, int offset, String text) throws IOException {
        disk.write(
                path,
                disk.open(path, false),
                ByteBuffer.wrap(text.getBytes(UTF_8)),
                offset,
                text.length(),
                Disk.Sync.NONE);
    }

    @Test
    void itNamesByteRangesAndSizes() throws IOException {
        write("/a", 4094, "four");
        write("/a", 15_000, "one");
        write("/b", 20_000, "tail");
        assertThat(
                disk.command("lose", 0),
                endsWith(": a lost the writes to bytes 4094-4097, 15000-15002; b has 20000 bytes in place of 20004"));
    }

    @Test
    void itNamesChangesOfNamesInOneLine() throws IOException {
        disk.rename("/a", "/b", true);
        disk.make("/c\nd", Entry.file(0644), null);
        assertThat(disk.command("lose", 0), endsWith(": a is back; b is its predecessor again; c?d is gone"));
    }

    @Test
    void syncedAndEqualBytesAreNoLoss() throws IOException {
        write("/a", 0, "synced");
        disk.fsync("/a", Optional.empty());
        write("/b", 0, "xxx");
        assertThat(disk.command("lose", 0), endsWith(": no file changed, unless it was memory-mapped"));
    }
}
