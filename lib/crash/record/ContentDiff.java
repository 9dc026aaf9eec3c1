package crash.record;

import disk.Content;
import disk.FileOp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import trace.NativeFile;

/** Records the changes of a file that no call has described, by comparing it with the model. */
final class ContentDiff {
    private static final int BLOCK_BYTES = 16 * Content.PAGE_SIZE;

    private final OperationLog log;
    private final RealFolder folder;
    private final byte[] real = new byte[BLOCK_BYTES];
    private final byte[] known = new byte[BLOCK_BYTES];

    ContentDiff(OperationLog log, RealFolder folder) {
        this.log = log;
        this.folder = folder;
    }

    /** Records any change of the bytes and the size. */
    void recordAll(String name, long inode) throws IOException {
        Optional<NativeFile> reader = folder.reader(inode);
        if (reader.isEmpty()) return;
        long size = reader.get().size();
        for (long offset = 0; offset < size; offset += BLOCK_BYTES) compareBlock(name, inode, reader.get(), offset);
        if (size != log.content(inode).size()) log.add(name, new FileOp.Truncate(inode, size));
    }

    /** Skips holes, since a store leaves none. Returns the number of bytes compared. */
    long recordStores(long inode) throws IOException {
        Optional<NativeFile> reader = folder.reader(inode);
        if (reader.isEmpty()) return 0;
        long compared = 0;
        OptionalLong next = reader.get().nextData(0);
        while (next.isPresent()) {
            compared += compareBlock(Event.STORE, inode, reader.get(), next.getAsLong());
            next = reader.get().nextData(next.getAsLong() + BLOCK_BYTES);
        }
        return compared;
    }

    /** Adjacent changed pages become one write. Returns the length of the block. */
    private int compareBlock(String name, long inode, NativeFile reader, long offset) throws IOException {
        int length = reader.read(offset, real);
        log.content(inode).read(offset, ByteBuffer.wrap(known, 0, length));
        int end = 0;
        while (true) {
            int equal = Arrays.mismatch(real, end, length, known, end, length);
            if (equal < 0) return length;
            int start = end + equal;
            end = endOfChange(start, length);
            log.add(name, new FileOp.Write(inode, offset + start, Arrays.copyOfRange(real, start, end)));
        }
    }

    private int endOfChange(int start, int length) {
        int end = start;
        while (end < length) {
            int pageEnd = Math.min(length, (end / Content.PAGE_SIZE + 1) * Content.PAGE_SIZE);
            if (Arrays.equals(real, end, pageEnd, known, end, pageEnd)) break;
            end = pageEnd;
        }
        while (real[end - 1] == known[end - 1]) end--;
        return end;
    }
}
