package probe;

import java.io.IOException;
import java.nio.ByteBuffer;
import trace.ProcessMemory;

/** Reads neighbouring words of a stopped thread's stack, with one system call for each page. */
final class PageReader {
    private static final int PAGE_BYTES = 4096;

    private final ProcessMemory memory;
    private ByteBuffer page;
    private long start;

    PageReader(ProcessMemory memory) {
        this.memory = memory;
    }

    long readLong(long address) throws IOException {
        int offset = Math.floorMod(address, PAGE_BYTES);
        if (offset > PAGE_BYTES - Long.BYTES) return memory.readLong(address);
        if (page == null || start != address - offset) {
            page = memory.read(address - offset, PAGE_BYTES);
            start = address - offset;
        }
        return page.getLong(offset);
    }
}
