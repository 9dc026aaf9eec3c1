package simulation.io;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import simulation.kernel.Call;
import simulation.kernel.Errno;
import simulation.kernel.SimThread;
import simulation.kernel.Sys;

/** An eventfd. */
final class EventFile extends VirtualFile {
    private static final int EFD_SEMAPHORE = 1;
    /** The counter is unsigned. */
    private static final long MAX_COUNT = 0xffff_ffff_ffff_fffeL;

    private final boolean isSemaphore;
    private final ByteBuffer value = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private long count;

    private EventFile(long count, boolean isSemaphore) {
        this.count = count;
        this.isSemaphore = isSemaphore;
    }

    static void create(Call call) {
        int flags = call.sys() == Sys.EVENTFD2 ? call.intArgument(1) : 0;
        long count = Integer.toUnsignedLong(call.intArgument(0));
        Descriptors.create(call, new EventFile(count, (flags & EFD_SEMAPHORE) != 0), flags);
    }

    @Override
    public String name() {
        return "an eventfd";
    }

    @Override
    public int readiness(SimThread asker) {
        return (count == 0 ? 0 : Events.IN) | (count == MAX_COUNT ? 0 : Events.OUT);
    }

    @Override
    public long read(Call call, Buffers into) {
        if (into.remaining() < Long.BYTES) return -Errno.EINVAL;
        if (count == 0) return -Errno.EAGAIN;
        long taken = isSemaphore ? 1 : count;
        count -= taken;
        signal(Events.OUT);
        into.put(value.putLong(0, taken).array());
        return Long.BYTES;
    }

    @Override
    public long write(Call call, Buffers from) {
        if (from.remaining() != Long.BYTES) return -Errno.EINVAL;
        from.take(value.array(), 0, Long.BYTES);
        long added = value.getLong(0);
        if (Long.compareUnsigned(added, MAX_COUNT) > 0) return -Errno.EINVAL;
        if (Long.compareUnsigned(added, MAX_COUNT - count) > 0) {
            from.skip(-Long.BYTES);
            return -Errno.EAGAIN;
        }
        count += added;
        signal(Events.IN);
        return Long.BYTES;
    }

    @Override
    protected SavedFile save() {
        long saved = count;
        int flags = isSemaphore ? EFD_SEMAPHORE : 0;
        return thread -> {
            int descriptor = thread.emulate(Sys.EVENTFD2, 0, flags);
            ((EventFile) Descriptors.virtual(thread.process(), descriptor)).count = saved;
            return descriptor;
        };
    }
}
