package systems.s3;

import com.google.common.collect.Iterators;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.stream.LongStream;

/** Bytes of an object that no memory holds: the same block again and again, each time with its number at its beginning. */
public final class LargeBody {
    public static final int BLOCK = 1 << 20;
    private final byte[] block;
    private final long length;

    /** @param block of {@link #BLOCK} bytes */
    public LargeBody(byte[] block, long length) {
        this.block = block;
        this.length = length;
    }

    /** These blocks, one after the other; those of the end are cut. */
    public byte[] blocks(long from, int count) {
        var bytes = ByteBuffer.allocate((int) Math.min((long) count * BLOCK, length - from * BLOCK));
        for (long number = from; bytes.hasRemaining(); number++) {
            byte[] next = numbered(number);
            bytes.put(next, 0, Math.min(BLOCK, bytes.remaining()));
        }
        return bytes.array();
    }

    private byte[] numbered(long number) {
        return ByteBuffer.wrap(block.clone()).putLong(number).array();
    }

    /** From the first byte on. */
    public InputStream stream() {
        var all = LongStream.range(0, Math.ceilDiv(length, BLOCK)).mapToObj(n -> blocks(n, 1));
        return new SequenceInputStream(
                Iterators.asEnumeration(all.map(ByteArrayInputStream::new).iterator()));
    }
}
