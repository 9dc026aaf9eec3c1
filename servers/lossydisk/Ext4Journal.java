package lossydisk;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * What ext4 keeps with its default options. Names and sizes of all files share one transaction, which a sync commits
 * only if the synced file has a part in it. Blocks are allocated late: at a sync, or when {@code auto_da_alloc} flushes
 * a file that replaces another.
 */
final class Ext4Journal {
    private static final Duration COMMIT_INTERVAL = Duration.ofSeconds(5);
    /** Dirty pages expire after 30 s. The flusher and the commit each take up to 5 s more. */
    private static final Duration WRITE_BACK_LIMIT = Duration.ofSeconds(40);

    private final Kept kept;
    private final LongSupplier nanoTime;
    private final Map<Entry, Inode> running = new LinkedHashMap<>();
    private long runningSinceNanos;

    /** The part of one file in the running transaction. */
    private static final class Inode {
        long size;
        /** Pages that are written, and that the file has once their allocation is committed. */
        final NavigableMap<Long, byte[]> allocated = new TreeMap<>();
        /** Whether more than its times and links has changed. */
        boolean neededByData;

        Inode(long size) {
            this.size = size;
        }
    }

    Ext4Journal(Kept kept, LongSupplier nanoTime) {
        this.kept = kept;
        this.nanoTime = nanoTime;
    }

    private Inode join(Entry entry) {
        if (running.isEmpty()) runningSinceNanos = nanoTime.getAsLong();
        return running.computeIfAbsent(entry, _ -> new Inode(entry.keptSize));
    }

    /** Its times, links or mode have changed. */
    void touched(Entry entry) {
        join(entry);
    }

    void created(Entry entry) {
        join(entry).neededByData = true;
    }

    /** By a truncation or an allocation, which sets the size without writing a page. */
    void resized(Entry file) {
        sizeChanged(file);
        Entry.cut(join(file).allocated, file.size);
        file.blocks.removeIf(page -> page * Entry.PAGE >= file.size);
        file.flushAtClose |= file.size == 0;
    }

    void sizeChanged(Entry file) {
        Inode inode = join(file);
        inode.neededByData |= inode.size != file.size;
        inode.size = file.size;
    }

    /** A truncation zeroes the rest of the last block, and writes that block before the commit if it is allocated. */
    void shortened(Entry file) throws IOException {
        long last = file.size / Entry.PAGE;
        byte[] page = file.pages.get(last);
        if (page != null && hasBlock(file, last)) join(file).allocated.put(last, page.clone());
    }

    void closed(Entry file) throws IOException {
        if (file.flushAtClose) replaces(file);
        file.flushAtClose = false;
    }

    void replaces(Entry file) throws IOException {
        for (long page : file.pages.keySet())
            if (!hasBlock(file, page)) {
                writeBack(file);
                return;
            }
    }

    /** Of a page that this disk has not seen written, only the content tells whether it is a hole. */
    boolean hasBlock(Entry file, long page) throws IOException {
        return file.blocks.contains(page) || (page * Entry.PAGE < file.valid && !kept.isZero(file, page));
    }

    private void writeBack(Entry file) throws IOException {
        for (var page : file.pages.entrySet()) {
            long number = page.getKey();
            long end = Math.min(file.size, (number + 1) * Entry.PAGE);
            boolean pending =
                    running.containsKey(file) && running.get(file).allocated.containsKey(number);
            if (!pending && end <= file.valid && hasBlock(file, number)) {
                kept.writePage(file, number, page.getValue(), end);
            } else {
                Inode inode = join(file);
                inode.allocated.put(number, page.getValue().clone());
                inode.size = Math.max(inode.size, end);
                inode.neededByData = true;
            }
            file.blocks.add(number);
        }
    }

    void sync(Entry entry, boolean dataOnly) throws IOException {
        writeBack(entry);
        Inode own = running.get(entry);
        if (isDue() || !entry.isFile() || (own != null && (own.neededByData || !dataOnly))) commit();
    }

    boolean isDue() {
        return !running.isEmpty() && nanoTime.getAsLong() - runningSinceNanos > COMMIT_INTERVAL.toNanos();
    }

    /** Whether Linux has certainly written this dirty file back by now. */
    boolean hasExpired(Entry file) {
        return nanoTime.getAsLong() - file.dirtySinceNanos > WRITE_BACK_LIMIT.toNanos();
    }

    void commit() throws IOException {
        kept.keepAll();
        for (var part : running.entrySet())
            if (part.getKey().isFile()) kept.store(part.getKey(), part.getValue().allocated, part.getValue().size);
        running.clear();
    }

    void forget() {
        running.clear();
    }
}
