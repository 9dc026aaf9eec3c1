package trace;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Memory for the arguments of system calls. A memory segment is slower in a JVM with only the first compiler. */
record NativeBuffer(ByteBuffer bytes, long address) {
    static ThreadLocal<NativeBuffer> perThread(int size) {
        return ThreadLocal.withInitial(() -> {
            ByteBuffer bytes = ByteBuffer.allocateDirect(size).order(ByteOrder.LITTLE_ENDIAN);
            return new NativeBuffer(bytes, MemorySegment.ofBuffer(bytes).address());
        });
    }
}
