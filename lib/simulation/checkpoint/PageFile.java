package simulation.checkpoint;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.List;
import simulation.kernel.DrivenThread;
import simulation.kernel.Native;
import simulation.kernel.Sys;
import trace.MemoryMapping;

/** A file in memory with the large regions of a checkpoint. Runs map it privately, and copy only what they change. */
final class PageFile implements AutoCloseable {
    private static final String NAME = "casebook-checkpoint";

    /** A hole follows each region, so that it can grow by mremap. */
    private static final long GAP_BYTES = 1L << 34;

    private static final int MFD_CLOEXEC = 1;
    private static final int AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;

    // a control message with one descriptor; its level is SOL_SOCKET, and its type SCM_RIGHTS
    private static final int CONTROL_BYTES = 20;
    private static final long LEVEL_AND_TYPE = 0x1_0000_0001L;
    private static final int CONTROL_DATA = 16;

    private int descriptor = -1;
    private long size;

    static boolean backs(MemoryMapping mapping) {
        return mapping.name().startsWith("/memfd:" + NAME);
    }

    /** Returns the position of a new region of zeros. */
    long reserve(long length) throws IOException {
        try (var arena = Arena.ofConfined()) {
            if (size == 0)
                descriptor = (int)
                        Native.call(Sys.MEMFD_CREATE, arena.allocateFrom(NAME).address(), MFD_CLOEXEC);
        }
        long position = size;
        size += length + GAP_BYTES;
        require(Native.call(Sys.FTRUNCATE, descriptor, size) == 0);
        return position;
    }

    void write(long position, byte[] bytes) throws IOException {
        try (var arena = Arena.ofConfined()) {
            long address = arena.allocateFrom(ValueLayout.JAVA_BYTE, bytes).address();
            require(Native.call(Sys.PWRITE64, descriptor, address, bytes.length, position) == bytes.length);
        }
    }

    /** Returns a descriptor in the thread's process. The file has no path there, so it goes through a socket. */
    int openIn(DrivenThread thread) throws IOException {
        List<Integer> ends = thread.openPair(Sys.SOCKETPAIR, AF_UNIX, SOCK_DGRAM, 0);
        int sender = ends.getFirst();
        int receiver = ends.getLast();
        sendAndClose(thread.process().borrow(sender));
        ByteBuffer control =
                thread.query(Sys.RECVMSG, CONTROL_BYTES, into -> new long[] {receiver, thread.pushLongs(header(into))});
        thread.run(Sys.CLOSE, sender);
        thread.run(Sys.CLOSE, receiver);
        return control.getInt(CONTROL_DATA);
    }

    private synchronized void sendAndClose(int socket) throws IOException {
        try (var arena = Arena.ofConfined()) {
            long control = arena.allocateFrom(ValueLayout.JAVA_LONG, CONTROL_BYTES, LEVEL_AND_TYPE, descriptor)
                    .address();
            long message =
                    arena.allocateFrom(ValueLayout.JAVA_LONG, header(control)).address();
            require(Native.call(Sys.SENDMSG, socket, message) == 0);
        } finally {
            Native.call(Sys.CLOSE, socket);
        }
    }

    /** A struct msghdr without a name and data. */
    private static long[] header(long control) {
        return new long[] {0, 0, 0, 0, control, CONTROL_BYTES, 0};
    }

    private static void require(boolean hasSucceeded) throws IOException {
        if (!hasSucceeded) throw new IOException("the file for the saved memory is not available");
    }

    @Override
    public synchronized void close() {
        if (descriptor >= 0) Native.call(Sys.CLOSE, descriptor);
        descriptor = -1;
    }
}
