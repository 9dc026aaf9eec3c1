package simulation.checkpoint;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.stream.LongStream;
import kit.Unchecked;
import kit.os.OperatingSystem;
import simulation.io.NamedFile;
import simulation.kernel.Memory;
import simulation.kernel.SimProcess;
import trace.MemoryMapping;

/** Reads the pages of a stopped process. */
record PageReader(SimProcess process) {
    // the bits of an entry in a process's pagemap
    private static final long PRESENT_OR_SWAPPED = 3L << 62;
    private static final long OF_FILE = 1L << 61;

    private static final int ENTRIES_PER_READ = 8192;
    private static final byte[] ZEROS = new byte[Mappings.PAGE_BYTES];

    /**
     * The addresses of the pages that a new mapping would not have. For anonymous memory the content decides, since
     * the presence of a page depends on the real machine.
     */
    long[] changedPages(MemoryMapping mapping) throws IOException {
        if (NamedFile.isPath(mapping.name())) return privatePages(mapping).toArray();
        LongStream candidates = mapping.isAnonymous() ? privatePages(mapping) : allPages(mapping);
        return candidates.filter(page -> !Arrays.equals(read(page), ZEROS)).toArray();
    }

    static LongStream allPages(MemoryMapping mapping) {
        return LongStream.iterate(mapping.start(), page -> page < mapping.end(), page -> page + Mappings.PAGE_BYTES);
    }

    private LongStream privatePages(MemoryMapping mapping) throws IOException {
        LongStream.Builder found = LongStream.builder();
        try (var file = FileChannel.open(
                OperatingSystem.here().folder(process.outerPid()).resolve("pagemap"))) {
            file.position(mapping.start() / Mappings.PAGE_BYTES * Long.BYTES);
            ByteBuffer entries = Memory.struct(ENTRIES_PER_READ * Long.BYTES).limit(0);
            for (long page = mapping.start(); page < mapping.end(); page += Mappings.PAGE_BYTES) {
                if (!entries.hasRemaining()) {
                    if (file.read(entries.clear()) <= 0) throw new IOException("the page map cannot be read");
                    entries.flip();
                }
                long entry = entries.getLong();
                if ((entry & PRESENT_OR_SWAPPED) != 0 && (entry & OF_FILE) == 0) found.add(page);
            }
        }
        return found.build();
    }

    /** Guard pages and those beyond the end of a file cannot be read, and count as zeros. */
    byte[] read(long page) {
        return Unchecked.orElse(
                ZEROS, () -> Memory.bytesOf(process.program().memory().read(page, Mappings.PAGE_BYTES)));
    }
}
