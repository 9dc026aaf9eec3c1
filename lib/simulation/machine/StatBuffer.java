package simulation.machine;

import java.nio.ByteBuffer;
import java.time.Instant;
import trace.NativeFiles;

/** A struct stat or a struct statx. */
final class StatBuffer {
    static final Layout STAT = new Layout(144, 8, 16, 24, 28, 48, 56, 64, 72, 88, 104);
    static final Layout STATX = new Layout(256, 32, 16, 28, 20, 40, 4, 48, 64, 112, 96);

    private static final int TYPE = 0170000;
    private static final int FIFO = 0010000;
    private static final int DIRECTORY = 0040000;
    private static final int REGULAR = 0100000;
    private static final int SOCKET = 0140000;
    private static final int BLOCK_BYTES = 512;

    static final int STATX_BASIC_FIELDS = 0x7ff;
    private static final int STATX_BIRTH = 80;
    private static final int STATX_MAJOR = 136;
    private static final int STATX_MINOR = 140;
    private static final int STATX_MOUNT = 144;

    private final Layout layout;
    private final ByteBuffer bytes;

    /** The length of the structure, and the offsets of its fields. */
    record Layout(
            int length,
            int inode,
            int links,
            int mode,
            int owner,
            int size,
            int blockSize,
            int blocks,
            int accessed,
            int modified,
            int changed) {}

    /** A struct timespec. Its range exceeds that of Instant. */
    record Time(long seconds, int nanos) {
        static Time ofNanos(long nanos) {
            return new Time(nanos / MachineClock.SECOND, (int) (nanos % MachineClock.SECOND));
        }

        boolean isBefore(Instant other) {
            return seconds == other.getEpochSecond() ? nanos < other.getNano() : seconds < other.getEpochSecond();
        }
    }

    StatBuffer(Layout layout, ByteBuffer bytes) {
        this.layout = layout;
        this.bytes = bytes;
    }

    long device() {
        if (layout == STATX) return NativeFiles.device(bytes.getInt(STATX_MAJOR), bytes.getInt(STATX_MINOR));
        return NativeFiles.deviceOfStat(bytes.getLong(0));
    }

    long inode() {
        return bytes.getLong(layout.inode());
    }

    long size() {
        return bytes.getLong(layout.size());
    }

    boolean isRegular() {
        return type() == REGULAR;
    }

    boolean isDirectory() {
        return type() == DIRECTORY;
    }

    boolean isPipeOrSocket() {
        return type() == FIFO || type() == SOCKET;
    }

    private int type() {
        return bytes.getShort(layout.mode()) & TYPE;
    }

    Time accessed() {
        return time(layout.accessed());
    }

    Time modified() {
        return time(layout.modified());
    }

    private Time time(int offset) {
        return new Time(bytes.getLong(offset), bytes.getInt(offset + Long.BYTES));
    }

    void setIdentity(int device, long inode) {
        if (layout == STATX) bytes.putInt(STATX_MAJOR, 0).putInt(STATX_MINOR, device);
        else bytes.putLong(0, device);
        bytes.putLong(layout.inode(), inode);
    }

    void setOwnerAndGroup(int id) {
        bytes.putInt(layout.owner(), id).putInt(layout.owner() + Integer.BYTES, id);
    }

    void setLinks(int count) {
        bytes.putInt(layout.links(), count);
    }

    /** The blocks become those of a file without holes. */
    void setSize(long size) {
        bytes.putLong(layout.size(), size).putLong(layout.blocks(), Math.ceilDiv(size, BLOCK_BYTES));
        bytes.putInt(layout.blockSize(), Hardware.PAGE_BYTES);
    }

    void setTimes(Time accessed, Time modified) {
        setTime(layout.accessed(), accessed);
        setTime(layout.modified(), modified);
        setTime(layout.changed(), modified);
    }

    private void setTime(int offset, Time time) {
        bytes.putLong(offset, time.seconds()).putInt(offset + Long.BYTES, time.nanos());
    }

    /** Removes the fields of statx that a file system need not have, such as the time of birth and the mount's id. */
    void dropOptionalFields() {
        if (layout != STATX) return;
        bytes.putInt(0, STATX_BASIC_FIELDS).put(STATX_MOUNT, new byte[layout.length() - STATX_MOUNT]);
        setTime(STATX_BIRTH, Time.ofNanos(0));
    }
}
