package disk.live;

import disk.Content;
import disk.Extents;
import disk.Image;
import java.util.HashMap;
import java.util.Map;

/** Counts the bytes that files use, for a full disk. Reserved bytes count, and holes do not. */
public final class Space {
    private static final long UNLIMITED = Long.MAX_VALUE;

    /** The offsets that use space, by inode. */
    private final Map<Long, Extents> files = new HashMap<>();

    private long used;
    private long capacity = UNLIMITED;
    /** Writes that were refused, and questions for the free space, while that was limited. */
    private long shortages;

    Space(Image image) {
        countBlocks(image);
    }

    private void countBlocks(Image image) {
        for (long file : image.paths().values()) {
            Content content = image.content(file);
            for (Extents.Range range : content.blocks().ranges()) {
                long end = Math.min(content.size(), range.end() * Content.PAGE_SIZE);
                take(file, Extents.of(range.start() * Content.PAGE_SIZE, end));
            }
        }
    }

    /**
     * Follows a power loss or a reload. Reserved space stays, unless it lies beyond a size that was lost.
     *
     * @param reloaded the image that was left, with its new inode numbers
     */
    void recount(Image seen, Image left, Image reloaded) {
        Map<Long, Extents> before = new HashMap<>(files);
        files.clear();
        used = 0;
        countBlocks(reloaded);
        before.forEach((old, offsets) -> left.pathOf(old)
                .flatMap(reloaded::inodeAt)
                .ifPresent(file -> {
                    long size = reloaded.content(file).size();
                    take(file, seen.content(old).size() == size ? offsets : offsets.minus(size, Long.MAX_VALUE));
                }));
    }

    Extents of(long file) {
        return files.getOrDefault(file, Extents.NONE);
    }

    /** The bytes of a file's blocks. */
    public long usedBy(long file) {
        return roundUp(of(file).count());
    }

    public boolean isLimited() {
        return capacity != UNLIMITED;
    }

    void limit(long room) {
        capacity = used + room;
    }

    void removeLimit() {
        capacity = UNLIMITED;
    }

    long shortages() {
        return shortages;
    }

    public long free() {
        if (isLimited()) shortages++;
        return Math.max(0, capacity - used);
    }

    /** The offsets that a range needs in a file of this size: its whole pages, up to the file's end. */
    static Extents neededFor(long offset, long length, long size) {
        long end = offset + length;
        return Extents.of(offset - offset % Content.PAGE_SIZE, Math.max(end, Math.min(size, roundUp(end))));
    }

    static long roundUp(long offset) {
        return Math.ceilDiv(offset, Content.PAGE_SIZE) * Content.PAGE_SIZE;
    }

    /** @param counts whether a refusal is a server's, and not the kit's own */
    void require(long file, Extents offsets, boolean counts) {
        if (!isLimited() || offsets.minus(of(file)).count() <= Math.max(0, capacity - used)) return;
        if (counts) shortages++;
        throw new Refused(Refused.NO_SPACE);
    }

    void take(long file, Extents offsets) {
        set(file, of(file).plus(offsets));
    }

    void release(long file, long start, long end) {
        set(file, of(file).minus(start, end));
    }

    private void set(long file, Extents space) {
        used += space.count() - of(file).count();
        if (space.isEmpty()) files.remove(file);
        else files.put(file, space);
    }
}
