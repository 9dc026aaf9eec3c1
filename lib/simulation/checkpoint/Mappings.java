package simulation.checkpoint;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kit.TextFile;
import kit.os.OperatingSystem;
import simulation.io.NamedFile;
import simulation.kernel.DrivenThread;
import simulation.kernel.SimProcess;
import simulation.kernel.Sys;
import trace.MemoryMapping;

/** What a checkpoint needs to know of memory mappings, and how it restores one. */
final class Mappings {
    static final int PAGE_BYTES = 4096;
    static final int MAP_PRIVATE = 0x2;
    static final int MAP_ANONYMOUS = 0x20;

    /** MAP_FIXED and MAP_NORESERVE. */
    private static final int REPLACING = 0x4010;

    private static final String CLOCK_PAGE = "/memfd: (deleted)";

    private Mappings() {}

    static List<MemoryMapping> of(SimProcess process) throws IOException {
        Path file = OperatingSystem.here().folder(process.outerPid()).resolve("maps");
        return TextFile.lines(file).stream().map(MemoryMapping::parse).toList();
    }

    /** Each exec of a program gets the vDSO, its data and the simulator's clock page at the same addresses. */
    static boolean comesWithExec(MemoryMapping mapping) {
        return mapping.name().startsWith("[v") || mapping.name().equals(CLOCK_PAGE);
    }

    /** Shared memory, or a shared mapping of a deleted file. */
    static boolean isSharedWithoutPath(MemoryMapping mapping) {
        return mapping.isShared() && !NamedFile.isPath(mapping.name()) && !comesWithExec(mapping);
    }

    /** Replaces the memory at its addresses. */
    static void map(DrivenThread thread, MemoryMapping mapping, int flags, int descriptor, long position)
            throws IOException {
        thread.run(
                Sys.MMAP,
                mapping.start(),
                mapping.length(),
                mapping.protection(),
                flags | REPLACING,
                descriptor,
                position);
    }
}
