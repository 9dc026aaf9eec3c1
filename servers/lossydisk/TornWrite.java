package lossydisk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The first part of a file's unsynced sectors, which reaches the disk just before the power goes. */
final class TornWrite {
    private static final int SECTOR = 512;

    private final Kept kept;
    private final Entry file;
    /** The offsets of the sectors that differ from the kept file. */
    private final List<Long> changed = new ArrayList<>();
    /** How many of them are written. */
    private int count;

    TornWrite(Kept kept, Entry file, long percent) throws IOException {
        this.kept = kept;
        this.file = file;
        for (var page : file.pages.entrySet()) {
            long start = page.getKey() * Entry.PAGE;
            var old = ByteBuffer.allocate(Entry.PAGE).limit(Math.clamp(file.valid - start, 0, Entry.PAGE));
            kept.read(file, old, start);
            for (int at = 0; at < Entry.PAGE; at += SECTOR)
                if (!Arrays.equals(old.array(), at, at + SECTOR, page.getValue(), at, at + SECTOR))
                    changed.add(start + at);
        }
        count = (int) ((long) changed.size() * Math.clamp(percent, 0, 100) / 100);
    }

    /** Returns the number of bytes written. */
    long store() throws IOException {
        for (long at : changed.subList(0, count)) {
            int length = (int) Math.min(SECTOR, file.size - at);
            kept.storePart(file, ByteBuffer.wrap(file.pages.get(at / Entry.PAGE), (int) (at % Entry.PAGE), length), at);
        }
        return (long) count * SECTOR;
    }

    /** On ext4, a new block joins its file only once all of it is written, and a size does not follow the sectors. */
    long storeOn(Ext4Journal ext4) throws IOException {
        if (count < changed.size() && !ext4.hasBlock(file, pageOf(count)))
            while (count > 0 && pageOf(count - 1) == pageOf(count)) count--;
        if (count > 0) kept.extend(file, Math.min(file.size, (pageOf(count - 1) + 1) * Entry.PAGE));
        return store();
    }

    private long pageOf(int index) {
        return changed.get(index) / Entry.PAGE;
    }
}
