package common.raft;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end of a log that a power loss has torn is cut off. Other damage is refused. */
class RecordFileTest {
    private static final int SECTOR = 512;

    @TempDir
    private Path folder;

    private byte[] whole;

    @BeforeEach
    void writeThreeRecords() throws IOException {
        reopenAndAppend(100, 3 * SECTOR, 200);
        whole = Files.readAllBytes(folder.resolve("log"));
    }

    /** Returns the lengths of the records that were there. */
    private List<Integer> reopenAndAppend(int... lengths) throws IOException {
        try (var file = new RecordFile(new Disk(folder, _ -> {}), "log")) {
            var found = file.recover().stream().map(record -> record.length).toList();
            for (int length : lengths) file.append(List.of(out -> out.writeBytes("x".repeat(length))));
            return found;
        }
    }

    @Test
    void aRecordThatIsCutShortMakesRoomForTheNext() throws IOException {
        Files.write(folder.resolve("log"), Arrays.copyOf(whole, 2 * SECTOR));
        assertThat(reopenAndAppend(7), contains(100));
        assertThat(reopenAndAppend(), contains(100, 7));
    }

    @Test
    void theLogEndsBeforeASectorThatWasNeverWritten() throws IOException {
        Arrays.fill(whole, SECTOR, 2 * SECTOR, (byte) 0);
        Files.write(folder.resolve("log"), whole);
        assertThat(reopenAndAppend(), contains(100));
    }

    @Test
    void zerosAreRefusedInAPartThatWasSynced() throws IOException {
        try (var file = new RecordFile(new Disk(folder, _ -> {}), "log")) {
            file.recover();
            file.append(List.of(out -> out.writeBytes("y".repeat(4 * SECTOR))));
            file.sync();
            file.append(List.of(out -> out.writeBytes("z")));
        }
        byte[] damaged = Files.readAllBytes(folder.resolve("log"));
        Arrays.fill(damaged, 5 * SECTOR, 6 * SECTOR, (byte) 0);
        Files.write(folder.resolve("log"), damaged);
        assertThat(assertThrows(IOException.class, this::reopenAndAppend).getMessage(), containsString("is damaged"));
    }

    @Test
    void aFlippedBitIsRefusedWhereverItIs() throws IOException {
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 0x10;
            Files.write(folder.resolve("log"), damaged);
            var refusal = assertThrows(IOException.class, this::reopenAndAppend, "byte " + at);
            assertThat(refusal.getMessage(), containsString("is damaged"));
        }
    }
}
