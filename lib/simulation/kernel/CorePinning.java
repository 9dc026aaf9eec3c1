package simulation.kernel;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import org.apache.commons.lang3.ArrayUtils;

/**
 * Keeps the tracer and its threads on one core. They never run at once, and waking another core is slow.
 *
 * <p>A simulation claims its core by binding an abstract socket name, so those of all JVMs spread over the cores. The
 * socket does not listen, and Linux frees its name however the JVM ends.
 */
final class CorePinning implements AutoCloseable {
    private static final int MASK_BYTES = 1024;
    private static final int MAX_SIMULATIONS_PER_CORE = 64;
    private static final short AF_UNIX = 1;

    /** SOCK_STREAM and SOCK_CLOEXEC. */
    private static final int SOCKET_TYPE = 0x80001;

    private final ByteBuffer buffer = Native.buffer(MASK_BYTES);
    private final long address = Native.address(buffer);
    private final long socket = Native.call(Sys.SOCKET, AF_UNIX, SOCKET_TYPE);

    /** Pins the calling thread, and the process with its future children. A failure only costs time. */
    void pinWith(int process) {
        var mask = new BitSet();
        mask.set(claimCore());
        buffer.put(0, Arrays.copyOf(mask.toByteArray(), MASK_BYTES));
        Native.call(Sys.SCHED_SETAFFINITY, 0, MASK_BYTES, address);
        Native.call(Sys.SCHED_SETAFFINITY, process, MASK_BYTES, address);
    }

    /** The current core is preferred, since Linux has chosen it with other programs in view. */
    private int claimCore() {
        Native.call(Sys.SCHED_GETAFFINITY, 0, MASK_BYTES, address);
        int[] allowed = BitSet.valueOf(buffer).stream().toArray();
        Native.call(Sys.GETCPU, address);
        int current = buffer.getInt(0);
        for (int place = 0; place < MAX_SIMULATIONS_PER_CORE; place++)
            for (int core : ArrayUtils.addFirst(allowed, current)) if (claim(core, place)) return core;
        return current;
    }

    private boolean claim(int core, int place) {
        byte[] name = ("\0casebook-core-" + core + "-" + place).getBytes(StandardCharsets.US_ASCII);
        buffer.putShort(0, AF_UNIX).put(Short.BYTES, name);
        return Native.call(Sys.BIND, socket, address, (long) Short.BYTES + name.length) == 0;
    }

    @Override
    public void close() {
        if (socket >= 0) Native.call(Sys.CLOSE, socket);
    }
}
