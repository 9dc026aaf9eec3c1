package ferrium;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalInt;
import java.util.zip.CRC32C;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Removes a log entry that a power loss has cut short, and that was therefore never acknowledged. Ratis 3.3.0 fills its
 * open segment with zeros, takes such an entry for corruption, and does not start. Other damage is left for it to report.
 */
final class TornTail {
    private static final int HEADER_BYTES = "RaftLog1".length();
    private static final int SECTOR = 512;

    private TornTail() {}

    static void truncate(Path dataDir) throws IOException {
        Path folder = dataDir.resolve("raft/" + RaftNode.GROUP.getUuid() + "/current");
        if (!Files.isDirectory(folder)) return;
        try (var segments = Files.newDirectoryStream(folder, "log_inprogress_*")) {
            for (Path segment : segments) {
                OptionalInt torn = find(Files.readAllBytes(segment));
                if (torn.isEmpty()) continue;
                try (var channel = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                    channel.truncate(torn.getAsInt()).force(true);
                }
            }
        }
    }

    /** The offset of the first damaged entry, if it reaches into the unwritten sectors at the segment's end. */
    static OptionalInt find(byte[] segment) throws IOException {
        int written = segment.length;
        while (written > 0 && segment[written - 1] == 0) written--;
        int unwrittenSectors = Math.ceilDiv(written, SECTOR) * SECTOR;
        int start = HEADER_BYTES;
        while (start < written) {
            OptionalInt end = endOfEntry(segment, start);
            if (end.isEmpty()) break;
            if (!isIntact(segment, start, end.getAsInt()))
                return end.getAsInt() > unwrittenSectors ? OptionalInt.of(start) : OptionalInt.empty();
            start = end.getAsInt();
        }
        return OptionalInt.empty();
    }

    /** An entry is a length, its bytes, and a checksum of both. Ratis itself handles one that exceeds the file. */
    private static OptionalInt endOfEntry(byte[] segment, int start) throws IOException {
        var in = CodedInputStream.newInstance(segment, start, segment.length - start);
        try {
            in.skipRawBytes(in.readRawVarint32());
            in.skipRawBytes(Integer.BYTES);
            return OptionalInt.of(start + in.getTotalBytesRead());
        } catch (InvalidProtocolBufferException _) {
            return OptionalInt.empty();
        }
    }

    private static boolean isIntact(byte[] segment, int start, int end) {
        var checksum = new CRC32C();
        checksum.update(segment, start, end - Integer.BYTES - start);
        return (int) checksum.getValue() == ByteBuffer.wrap(segment).getInt(end - Integer.BYTES);
    }
}
