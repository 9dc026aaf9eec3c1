package ferrium;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.OptionalInt;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TornTailTest {
    private static final int SEGMENT_BYTES = 8192;

    @TempDir
    private Path temp;

    /** A segment as Ratis writes it, with entries of about 700 bytes. */
    private byte[] segment(int entries) throws IOException {
        Path file = temp.resolve("segment" + entries);
        var data = StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFromUtf8("x".repeat(700)));
        try (var out = new SegmentedRaftLogOutputStream(
                file.toFile(), false, SEGMENT_BYTES, SEGMENT_BYTES, ByteBuffer.allocateDirect(SEGMENT_BYTES))) {
            for (int i = 0; i < entries; i++)
                out.write(
                        LogEntryProto.newBuilder().setStateMachineLogEntry(data).build());
        }
        return Files.readAllBytes(file);
    }

    @Test
    void findsAnEntryWhoseLastSectorsWereNotWritten() throws IOException {
        byte[] torn = Arrays.copyOf(Arrays.copyOf(segment(3), 1536), SEGMENT_BYTES);
        assertThat(TornTail.find(torn), is(OptionalInt.of(segment(2).length)));
    }

    @Test
    void leavesIntactAndOtherwiseDamagedEntries() throws IOException {
        byte[] padded = Arrays.copyOf(segment(3), SEGMENT_BYTES);
        assertThat(TornTail.find(padded), is(OptionalInt.empty()));
        padded[2000] ^= 1;
        assertThat(TornTail.find(padded), is(OptionalInt.empty()));
    }
}
