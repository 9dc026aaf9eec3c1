package simulation.io;

import java.nio.ByteBuffer;
import java.util.Optional;
import simulation.kernel.Errno;
import simulation.kernel.ErrnoException;
import simulation.kernel.Native;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** Asks Linux about the file behind a thread's descriptor. */
final class FileQueries {
    private static final int AT_EMPTY_PATH = 0x1000;
    private static final long PIPEFS_MAGIC = 0x50495045;
    private static final int SO_TYPE = 3;
    private static final int TCGETS = 0x5401;
    private static final int FIONREAD = 0x541b;
    private static final int STAT_SIZE_OFFSET = 48;

    private final Borrower borrower;
    /** Its last byte stays 0, and serves as an empty path. */
    private final ByteBuffer answer = Native.buffer(Inode.STATX_BYTES + 1);

    private final long address = Native.address(answer);

    FileQueries(Borrower borrower) {
        this.borrower = borrower;
    }

    /** Empty if the descriptor is not open. */
    Optional<Inode> inode(SimThread thread, int descriptor) {
        long path = address + Inode.STATX_BYTES;
        long result = borrower.with(
                thread, descriptor, it -> Native.call(Sys.STATX, it, path, AT_EMPTY_PATH, Inode.STATX_FIELDS, address));
        if (result == -Errno.EBADF) return Optional.empty();
        Borrower.require(result, "inspect a descriptor");
        return Optional.of(Inode.parse(answer));
    }

    KernelFile.Kind kind(SimThread thread, int descriptor, Inode inode) {
        return switch (inode.type()) {
            case Inode.FIFO -> isUnnamedPipe(thread, descriptor) ? KernelFile.Kind.PIPE : KernelFile.Kind.FIFO;
            case Inode.SOCKET ->
                isStream(thread, descriptor) ? KernelFile.Kind.STREAM_SOCKET : KernelFile.Kind.MESSAGE_SOCKET;
            default -> KernelFile.Kind.NOTIFIER;
        };
    }

    private boolean isUnnamedPipe(SimThread thread, int descriptor) {
        return borrower.call(thread, Sys.FSTATFS, descriptor, address, 0) == 0 && answer.getLong(0) == PIPEFS_MAGIC;
    }

    private boolean isStream(SimThread thread, int descriptor) {
        answer.putInt(Integer.BYTES, Integer.BYTES);
        long length = address + Integer.BYTES;
        long result = borrower.with(
                thread, descriptor, it -> Native.call(Sys.GETSOCKOPT, it, Flags.SOL_SOCKET, SO_TYPE, address, length));
        return result == 0 && answer.getInt(0) == Flags.SOCK_STREAM;
    }

    boolean isTerminal(SimThread thread, int descriptor) {
        return borrower.call(thread, Sys.IOCTL, descriptor, TCGETS, address) == 0;
    }

    int flags(SimThread thread, int descriptor) {
        return (int) checked(borrower.call(thread, Sys.FCNTL, descriptor, Flags.F_GETFL, 0));
    }

    int unreadBytes(SimThread thread, int descriptor) {
        checked(borrower.call(thread, Sys.IOCTL, descriptor, FIONREAD, address));
        return answer.getInt(0);
    }

    long size(SimThread thread, int descriptor) {
        checked(borrower.call(thread, Sys.FSTAT, descriptor, address, 0));
        return answer.getLong(STAT_SIZE_OFFSET);
    }

    /** Makes an error that of the simulated call. */
    static long checked(long result) {
        if (result < 0) throw new ErrnoException((int) -result);
        return result;
    }
}
