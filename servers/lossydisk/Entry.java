package lossydisk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** A file, a folder, a symbolic link, a FIFO or a socket, as programs see it. Its disk guards it. */
final class Entry {
    static final int PAGE = 4096;
    private static final int KIND = 0170000;
    private static final int FOLDER = 0040000;
    private static final int FILE = 0100000;
    private static final int FIFO = 0010000;
    private static final int SOCKET = 0140000;
    static final int LINK = 0120000;

    /** One of the names that it has, in a folder. */
    record Name(Entry folder, String name) {}

    @FunctionalInterface
    interface Change {
        void apply() throws IOException;
    }

    int mode;
    int uid;
    int gid;
    /** The only time that is kept. */
    Instant written = Instant.now();
    /** Of a symbolic link. */
    String target;
    /** What programs note beside a file, such as where an S3 server keeps a type. */
    final Map<String, byte[]> notes = new TreeMap<>();
    /** What is in a folder. */
    final Map<String, Entry> names = new TreeMap<>();

    long size;
    /** Written, and not fsynced, by the number of the page. */
    final NavigableMap<Long, byte[]> pages = new TreeMap<>();
    /** The pages of a failed fsync. They are readable, but no later fsync writes them. */
    final NavigableMap<Long, byte[]> cached = new TreeMap<>();
    /** The time of its oldest change that is not kept. */
    long dirtySinceNanos;
    /** The failure of a write of mapped pages that no fsync has reported yet, or null. */
    Refused writeBackError;
    /** The number of open handles, counted since the cache was last dropped. */
    int handles;

    /** For {@link Ext4Journal}: the pages that have a block. */
    final Set<Long> blocks = new HashSet<>();
    /** For {@link Ext4Journal}: whether it was truncated to nothing since it was last closed. */
    boolean flushAtClose;
    /** The names that programs see. */
    final Set<Name> places = new LinkedHashSet<>();
    /** The names under which it is kept. */
    final Set<Name> kept = new LinkedHashSet<>();
    /** What is kept in a folder. */
    final Map<String, Entry> keptNames = new TreeMap<>();
    /** Of its mode, owner, time and notes, still to be kept. */
    final Deque<Change> changes = new ArrayDeque<>();
    /** Of its kept file. */
    long keptSize;
    /** As many bytes of the kept file still count: it may have been cut since. */
    long valid;
    /** To its kept file, while it is open. */
    FileChannel channel;
    /** Keeps the bytes of an orphan readable after its kept file is deleted. */
    FileChannel pinned;

    Entry(int mode, int uid, int gid) {
        this.mode = mode;
        this.uid = uid;
        this.gid = gid;
    }

    /** Drops the bytes of these pages from an offset on. */
    static void cut(NavigableMap<Long, byte[]> pages, long size) {
        pages.tailMap((size + PAGE - 1) / PAGE, true).clear();
        byte[] last = pages.get(size / PAGE);
        if (last != null) Arrays.fill(last, (int) (size % PAGE), PAGE, (byte) 0);
    }

    /** Does to the dirty pages what ext4 and XFS do when they cannot write them. */
    void markClean() {
        cached.putAll(pages);
        pages.clear();
    }

    void reportWriteBackError() {
        Refused error = writeBackError;
        writeBackError = null;
        if (error != null) throw error;
    }

    /** Whether this is the mode of a FIFO or a socket. The kernel carries their data, so a disk has only their names. */
    static boolean isSpecial(int mode) {
        return (mode & KIND) == FIFO || (mode & KIND) == SOCKET;
    }

    static int file(int permissions) {
        return FILE | permissions & 07777;
    }

    static int folder(int permissions) {
        return FOLDER | permissions & 07777;
    }

    boolean isFile() {
        return (mode & KIND) == FILE;
    }

    boolean isFolder() {
        return (mode & KIND) == FOLDER;
    }

    boolean isLink() {
        return (mode & KIND) == LINK;
    }

    int permissions() {
        return mode & 07777;
    }

    void permit(int permissions) {
        mode = mode & KIND | permissions & 07777;
    }
}
