package trace;

import java.util.Optional;

/** This JVM's duplicate of a traced process's descriptor. It answers faster than the paths of {@link ThreadFiles}. */
public record BorrowedFile(int descriptor) implements AutoCloseable {
    private static final int CLOSE = 3;
    private static final int LSEEK = 8;
    private static final int FCNTL = 72;
    private static final int SEEK_CUR = 1;
    private static final int F_GETFL = 3;

    public Optional<FileStatus> status() {
        return NativeFiles.status(descriptor);
    }

    public ThreadFiles.Description describe() {
        long position = RawSyscall.call(LSEEK, descriptor, 0, SEEK_CUR);
        return new ThreadFiles.Description(position, (int) RawSyscall.call(FCNTL, descriptor, F_GETFL));
    }

    @Override
    public void close() {
        RawSyscall.call(CLOSE, descriptor);
    }
}
