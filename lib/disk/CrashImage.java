package disk;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds the image that a power loss leaves. It applies the ordering rules, so every crash gives an allowed image. */
final class CrashImage {
    private final Disk disk;
    private final Crash crash;
    private HiddenTails writtenTails = HiddenTails.NONE;

    CrashImage(Disk disk, Crash crash) {
        this.disk = disk;
        this.crash = crash;
    }

    Image build() {
        Image image = metadata();
        boolean separate = crash.isPiecemeal(disk.rules());
        long commit = separate ? disk.step() : crash.commit();
        List<WriteBack> writeBacks = new ArrayList<>(crash.writeBacks());
        writeBacks.sort(Comparator.comparingLong(WriteBack::step));
        Image base = separate ? disk.now().pending() : image;
        Map<Long, Content> contents = new HashMap<>();
        for (WriteBack writeBack : writeBacks) {
            long inode = writeBack.inode();
            if (!base.has(inode)) continue;
            Content content = contents.getOrDefault(inode, base.content(inode));
            contents.put(
                    inode,
                    writeBack.step() <= commit && disk.mayHaveGrown(inode, disk.at(commit))
                            ? beforeCommit(content, writeBack, disk.at(commit))
                            : afterCommit(content, writeBack));
        }
        for (var file : contents.entrySet()) image = image.withContent(file.getKey(), file.getValue());
        if (disk.skipsCommit(crash)) image = disk.at(commit).tails().reveal(image);
        return writtenTails.reveal(disk.now().tails().reveal(image));
    }

    private Image metadata() {
        if (crash.commit() == Crash.NO_COMMIT) {
            var names = new PartialCommit(disk.durable(), disk.now().pending(), disk.rules());
            crash.names().forEach(names::keep);
            return names.result();
        }
        State committed = disk.at(crash.commit());
        if (disk.skipsCommit(crash)) return new SkippedCommits(disk).image(committed);
        Image image = committed.pending();
        // later syncs have overwritten blocks without a commit
        for (long inode : disk.durable().changedInodes(committed.durable())) {
            if (!committed.durable().has(inode)) continue;
            Content synced = disk.durable().content(inode);
            Content before = committed.durable().content(inode);
            Content content = image.content(inode);
            image = image.withContent(
                    inode,
                    content.equals(before)
                            ? synced
                            : content.overwrite(synced, Extents.of(synced.changedPages(before))));
        }
        return image;
    }

    private Content beforeCommit(Content content, WriteBack writeBack, State committed) {
        long inode = writeBack.inode();
        Flushes.Flush flush = committed.flushes().underWay(inode);
        if (flush != null && flush.step() == writeBack.step()) return flush.undo(content, writeBack.pages());
        DirtyFile file = committed.dirtyFile(inode);
        if (file.pages().isEmpty()) return content;
        State state = disk.at(Math.max(writeBack.step(), file.versions().get(0)));
        Content cached = state.visible().content(inode);
        Extents dirty = state.dirtyFile(inode).pages();
        Extents pages = dirty.intersect(writeBack.pages());
        if (disk.rules().ordersAppends() && crash.kind() != CrashKind.REORDERED_WRITE) {
            Extents ordered = dirty.minus(content.blocksInPlace(cached));
            pages = pages.plus(ordered.minus(ordered.intersect(pages).end(), Long.MAX_VALUE));
        }
        long size = state.step() == writeBack.step() ? writeBack.size() : 0;
        boolean whole =
                pages.count() == dirty.count() && content.equals(state.pending().content(inode));
        Content written = tear(content, whole ? cached : content.copy(cached, pages), writeBack);
        // with a journal, a write-back raises the size only by an allocation
        long last = pages.end() - 1;
        if (disk.rules().hasJournal() && content.blocks().contains(last) && written.size() > content.size()) {
            writtenTails = writtenTails.with(inode, last, written.page(last));
            written = written.resize(content.size());
        }
        return withLaterAppends(written.growTo(size), inode, committed);
    }

    /** Once its last block is written, a file's size follows the appends within that block. */
    private Content withLaterAppends(Content content, long inode, State committed) {
        long last = content.size() / Page.SIZE;
        long step = committed.visible().content(inode).page(last).step;
        if (!disk.rules().hasJournal() || !content.blocks().contains(last) || step <= content.page(last).step)
            return content;
        return content.growTo(disk.at(step).visible().content(inode).endOf(last));
    }

    private Content afterCommit(Content content, WriteBack writeBack) {
        State state = disk.at(writeBack.step());
        Extents pages = state.dirtyFile(writeBack.inode()).pages().intersect(writeBack.pages());
        return tear(content, content.overwrite(state.visible().content(writeBack.inode()), pages), writeBack);
    }

    /** A new block joins its file only once all of it is written, so only an overwrite tears. */
    private static Content tear(Content before, Content after, WriteBack writeBack) {
        long last = writeBack.pages().end() - 1;
        if (writeBack.lastSectors() == Page.ALL_SECTORS || !before.blocks().contains(last)) return after;
        return after.with(last, before.page(last).overwrittenBy(after.page(last), writeBack.lastSectors()));
    }
}
