package simulation.time;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import kit.os.OperatingSystem;
import simulation.kernel.Errno;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;
import trace.clock.ClockCode;

/**
 * The page from which a program and its forks read the time without a system call, by the code of {@code vdso.txt}.
 * The simulator fills it whenever one of their threads is about to run.
 */
final class ClockPage {
    /** The virtual duration of a read, by which any two readings differ. */
    static final long READ_NANOS = 20;

    private static final int READS = 0;
    private static final int MONOTONIC = 8;
    private static final int MONOTONIC_STEP = 16;
    private static final int WALL = 24;
    private static final int WALL_STEP = 32;
    private static final int LAST_WALL_READ = 40;
    private static final int READ_LIMIT = 48;
    private static final int PAGE_BYTES = 4096;
    private static final int READ_WRITE = 3;
    private static final int MAP_SHARED = 1;
    /** The padding of an ELF header serves as an empty string. */
    private static final int ELF_PADDING = 15;

    /** The garbage collector would unmap it too late: a hunt starts more programs than a JVM may have mappings. */
    private final Arena arena = Arena.ofConfined();

    private final ByteBuffer fields;
    private int processes;

    private ClockPage(FileChannel file) throws IOException {
        fields = file.map(FileChannel.MapMode.READ_WRITE, 0, PAGE_BYTES, arena).asByteBuffer();
        fields.order(ByteOrder.LITTLE_ENDIAN).putLong(MONOTONIC_STEP, READ_NANOS);
    }

    /** Maps a new page into a program that has not begun, and patches its vDSO. */
    static ClockPage install(SimThread thread, long vdso, ClockCode code) throws IOException {
        long descriptor = require(thread, Sys.MEMFD_CREATE, vdso + ELF_PADDING, 0);
        Path file = OperatingSystem.here().folder(thread.outerTid()).resolve("fd/" + descriptor);
        try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long address = require(thread, Sys.MMAP, 0, PAGE_BYTES, READ_WRITE, MAP_SHARED, descriptor, 0);
            require(thread, Sys.CLOSE, descriptor);
            thread.memory()
                    .patch(
                            vdso,
                            code.patchedImage()
                                    .putLong(code.at("page"), address)
                                    .array());
            return new ClockPage(channel);
        }
    }

    private static long require(SimThread thread, Sys call, long... arguments) throws IOException {
        long result = thread.inject(call, arguments);
        if (result < 0) throw new IOException(call + " fails with " + Errno.name((int) -result));
        return result;
    }

    /** Reads beyond the limit become system calls. */
    void fill(MonotonicClock monotonic, WallClock wall, long readLimit) {
        fields.putLong(READS, 0);
        fields.putLong(MONOTONIC, monotonic.read());
        fields.putLong(WALL, wall.read());
        fields.putLong(WALL_STEP, wall.progressIn(READ_NANOS));
        fields.putLong(LAST_WALL_READ, 0);
        fields.putLong(READ_LIMIT, readLimit);
    }

    long reads() {
        return fields.getLong(READS);
    }

    /** The number of the last read that asked for the time of day, or 0. */
    long lastWallRead() {
        return fields.getLong(LAST_WALL_READ);
    }

    void retain() {
        processes++;
    }

    void release() {
        if (--processes == 0) arena.close();
    }
}
