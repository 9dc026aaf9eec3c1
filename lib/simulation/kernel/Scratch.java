package simulation.kernel;

/** Memory in a process for the arguments of injected calls. The stack of a goroutine has no room for them. */
final class Scratch {
    private static final int REGION_BYTES = 1 << 16;
    private static final int ALIGNMENT = 16;
    private static final int READ_WRITE = 3;
    private static final int PRIVATE_ANONYMOUS = 0x22;

    private long start;
    private long size;
    private long used;

    void inherit(Scratch parent) {
        start = parent.start;
        size = parent.size;
        used = parent.used;
    }

    long push(SimThread thread, byte[] bytes) {
        if (used + bytes.length >= size) map(thread, 0, Math.max(REGION_BYTES, 2 * (used + bytes.length)));
        long address = start + used;
        thread.memory().write(address, bytes);
        used += Math.ceilDiv((long) bytes.length, ALIGNMENT) * ALIGNMENT;
        return address;
    }

    /** Linux chooses the address if the wanted one is 0. */
    void map(SimThread thread, long wanted, long bytes) {
        long address = thread.inject(Sys.MMAP, wanted, bytes, READ_WRITE, PRIVATE_ANONYMOUS, -1, 0);
        if (address < 0) throw new ErrnoException(Errno.ENOMEM);
        start = address;
        size = bytes;
        used = 0;
    }

    void clear() {
        used = 0;
    }
}
