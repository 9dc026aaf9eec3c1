package simulation.checkpoint;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kit.TextFile;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.StringUtils;
import simulation.io.NamedFile;
import simulation.kernel.DrivenThread;
import simulation.kernel.SimProcess;
import simulation.kernel.Sys;

/** A line of a process's file {@code maps}. The inode includes the device. */
record Mapping(long start, long end, int protection, boolean isShared, long offset, String inode, String name) {
    static final int PAGE_BYTES = 4096;
    static final int MAP_PRIVATE = 0x2;
    static final int MAP_ANONYMOUS = 0x20;

    /** MAP_FIXED and MAP_NORESERVE. */
    private static final int REPLACING = 0x4010;

    private static final String PERMISSIONS = "rwx";
    private static final String CLOCK_PAGE = "/memfd: (deleted)";
    private static final int NAME_COLUMN = 5;
    private static final int HEX = 16;

    static List<Mapping> of(SimProcess process) throws IOException {
        Path file = OperatingSystem.here().folder(process.outerPid()).resolve("maps");
        return TextFile.lines(file).stream().map(Mapping::parse).toList();
    }

    private static Mapping parse(String line) {
        String[] columns = StringUtils.split(line, " ", NAME_COLUMN + 1);
        String[] range = StringUtils.split(columns[0], '-');
        int protection = 0;
        for (int bit = 0; bit < PERMISSIONS.length(); bit++)
            if (columns[1].charAt(bit) == PERMISSIONS.charAt(bit)) protection |= 1 << bit;
        return new Mapping(
                Long.parseUnsignedLong(range[0], HEX),
                Long.parseUnsignedLong(range[1], HEX),
                protection,
                columns[1].endsWith("s"),
                Long.parseUnsignedLong(columns[2], HEX),
                columns[3] + " " + columns[4],
                ArrayUtils.get(columns, NAME_COLUMN, ""));
    }

    long length() {
        return end - start;
    }

    boolean isAnonymous() {
        return !name.startsWith("/");
    }

    boolean isStack() {
        return name.equals("[stack]");
    }

    /** Each exec of a program gets the vDSO, its data and the simulator's clock page at the same addresses. */
    boolean comesWithExec() {
        return name.startsWith("[v") || name.equals(CLOCK_PAGE);
    }

    /** Shared memory, or a shared mapping of a deleted file. */
    boolean isSharedWithoutPath() {
        return isShared && !NamedFile.isPath(name) && !comesWithExec();
    }

    boolean overlaps(long from, long to) {
        return from < end && to > start;
    }

    /** Its part in a range that overlaps it. */
    Mapping within(long from, long to) {
        long first = Math.max(start, from);
        return new Mapping(first, Math.min(end, to), protection, isShared, offset + first - start, inode, name);
    }

    /** Replaces the memory at its addresses. */
    void map(DrivenThread thread, int flags, int descriptor, long position) throws IOException {
        thread.run(Sys.MMAP, start, length(), protection, flags | REPLACING, descriptor, position);
    }
}
