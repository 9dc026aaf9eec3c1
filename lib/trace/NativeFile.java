package trace;

import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An open file of this JVM. Unlike a channel, it finds holes, and survives an interrupt. As the duplicate of a traced
 * process's descriptor, it answers faster than the paths of {@link ThreadFiles}.
 */
public record NativeFile(int descriptor) implements AutoCloseable {
    private static final int CLOSE = 3;
    private static final int LSEEK = 8;
    private static final int PREAD = 17;
    private static final int FCNTL = 72;
    private static final int F_GETFL = 3;
    private static final int SEEK_CUR = 1;
    private static final int SEEK_END = 2;
    private static final int SEEK_DATA = 3;
    private static final int BUFFER_BYTES = 1 << 16;
    private static final ThreadLocal<NativeBuffer> BUFFER = NativeBuffer.perThread(BUFFER_BYTES);

    public Optional<FileStatus> status() {
        return NativeFiles.status(descriptor);
    }

    public ThreadFiles.Description describe() {
        long position = RawSyscall.call(LSEEK, descriptor, 0, SEEK_CUR);
        return new ThreadFiles.Description(position, (int) RawSyscall.call(FCNTL, descriptor, F_GETFL));
    }

    /** Fills the array unless the file ends first. Returns the number of bytes. */
    public int read(long offset, byte[] into) throws IOException {
        NativeBuffer buffer = BUFFER.get();
        int filled = 0;
        while (filled < into.length) {
            int wanted = Math.min(BUFFER_BYTES, into.length - filled);
            int count = (int) RawSyscall.call(PREAD, descriptor, buffer.address(), wanted, offset + filled);
            if (count < 0) throw new IOException("cannot read a file at offset " + (offset + filled));
            if (count == 0) break;
            buffer.bytes().get(0, into, filled, count);
            filled += count;
        }
        return filled;
    }

    public long size() {
        return RawSyscall.call(LSEEK, descriptor, 0, SEEK_END);
    }

    /** The first offset from this one on that is in no hole. */
    public OptionalLong nextData(long offset) {
        long found = RawSyscall.call(LSEEK, descriptor, offset, SEEK_DATA);
        return found < 0 ? OptionalLong.empty() : OptionalLong.of(found);
    }

    @Override
    public void close() {
        RawSyscall.call(CLOSE, descriptor);
    }
}
