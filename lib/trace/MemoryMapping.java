package trace;

import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.StringUtils;

/** A line of a process's file {@code maps}. On btrfs and overlays, its device is not the one that statx gives. */
public record MemoryMapping(
        long start, long end, int protection, boolean isShared, long offset, long device, long inode, String name) {
    private static final String PERMISSIONS = "rwx";
    private static final int PROT_WRITE = 2;
    private static final int PROT_EXEC = 4;
    private static final int NAME_COLUMN = 5;
    private static final int HEX = 16;

    public static MemoryMapping parse(String line) {
        String[] columns = StringUtils.split(line, " ", NAME_COLUMN + 1);
        String[] range = StringUtils.split(columns[0], '-');
        String[] device = StringUtils.split(columns[3], ':');
        int protection = 0;
        for (int bit = 0; bit < PERMISSIONS.length(); bit++)
            if (columns[1].charAt(bit) == PERMISSIONS.charAt(bit)) protection |= 1 << bit;
        return new MemoryMapping(
                Long.parseUnsignedLong(range[0], HEX),
                Long.parseUnsignedLong(range[1], HEX),
                protection,
                columns[1].endsWith("s"),
                Long.parseUnsignedLong(columns[2], HEX),
                NativeFiles.device(Long.parseLong(device[0], HEX), Long.parseLong(device[1], HEX)),
                Long.parseUnsignedLong(columns[4]),
                ArrayUtils.get(columns, NAME_COLUMN, ""));
    }

    public boolean isWritable() {
        return (protection & PROT_WRITE) != 0;
    }

    public boolean isExecutable() {
        return (protection & PROT_EXEC) != 0;
    }

    /** Its device and inode. */
    public String fileKey() {
        return device + " " + inode;
    }

    public long length() {
        return end - start;
    }

    /** Turns an offset in the file into an address. */
    public long bias() {
        return start - offset;
    }

    public boolean isAnonymous() {
        return !name.startsWith("/");
    }

    public boolean hasFile() {
        return !isAnonymous() && !name.startsWith("/anon_hugepage");
    }

    public boolean isStack() {
        return name.equals("[stack]");
    }

    public boolean contains(long address) {
        return address >= start && address < end;
    }

    public boolean overlaps(long from, long to) {
        return from < end && to > start;
    }

    /** Its part in a range that overlaps it. */
    public MemoryMapping within(long from, long to) {
        long first = Math.max(start, from);
        return new MemoryMapping(first, Math.min(end, to), protection, isShared, first - bias(), device, inode, name);
    }
}
