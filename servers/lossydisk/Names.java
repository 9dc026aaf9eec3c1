package lossydisk;

import disk.FileOp;
import disk.Image;
import disk.Inode;
import disk.Name;
import disk.live.FaultyDisk;
import disk.live.LiveFaults;
import disk.live.Refused;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Translates libfuse's calls on names for the model. Paths begin with a slash. */
final class Names {
    private final Volume volume;
    private final FaultyDisk live;
    private final Orphans orphans;
    /**
     * Open files that libfuse has moved aside, by their former names. That may be the first half of a rename over one,
     * so it is no crash point; the deletion at its last close is.
     */
    private final Map<Name, Entry> hidden = new HashMap<>();

    Names(Volume volume, FaultyDisk live, LongSupplier nanoTime) {
        this.volume = volume;
        this.live = live;
        orphans = new Orphans(nanoTime);
    }

    void expireOrphans() throws IOException {
        for (Entry file : orphans.expire()) if (volume.inode(file).names().isEmpty()) volume.forget(file);
    }

    void forgetOpenFiles() {
        hidden.clear();
        orphans.clear();
    }

    Entry find(String path) {
        return lookUp(path)
                .or(() -> orphans.find(path.substring(path.lastIndexOf('/') + 1)))
                .orElseThrow(() -> new Refused(Refused.NO_ENTRY));
    }

    private Optional<Entry> lookUp(String path) {
        return volume.visible().inodeAt(path).map(volume::entry);
    }

    /** Unlike {@link #find}, this refuses an orphan. */
    private Entry named(String path) {
        return lookUp(path).orElseThrow(() -> new Refused(Refused.NO_ENTRY));
    }

    private Name name(String path) {
        int slash = path.lastIndexOf('/');
        Entry folder = named(path.substring(0, slash));
        // just after a power loss, the kernel may still take a file for the folder that had its name
        if (!volume.inode(folder).isFolder()) throw new Refused(Refused.NO_ENTRY);
        return new Name(folder.inode, path.substring(slash + 1));
    }

    private Name unused(String path) {
        if (lookUp(path).isPresent()) throw new Refused(Refused.EXISTS);
        return name(path);
    }

    /** A new inode belongs to the owner of the disk. The target is null unless it is a symbolic link. */
    void create(String path, int mode, String target) throws IOException {
        long inode = volume.visible().nextInode();
        apply(
                target != null
                        ? new FileOp.Symlink(path, inode, target)
                        : new FileOp.Create(path, inode, Inode.Type.of(mode).orElseThrow(), mode),
                unused(path));
        Inode root = volume.visible().inode(Image.ROOT);
        for (String id : List.of(FileStatus.UID, FileStatus.GID))
            volume.apply(new FileOp.SetAttribute(inode, id, root.attribute(id)));
    }

    void link(String path, String another) throws IOException {
        apply(new FileOp.Link(another, named(path).inode), unused(another));
    }

    void delete(String path) throws IOException {
        Entry entry = named(path);
        Name name = name(path);
        makeEmpty(path, entry);
        LiveFaults.Action unlink = () -> {
            apply(new FileOp.Unlink(path), name);
            hidden.values().remove(entry);
            release(entry, name);
        };
        live.changeNames("delete", path, unlink, name);
    }

    /** @param replacing whether something may have the new name */
    void rename(String path, String newPath, boolean replacing) throws IOException {
        Entry entry = named(path);
        Name from = name(path);
        Name to = replacing ? name(newPath) : unused(newPath);
        Entry replaced = lookUp(newPath).orElse(null);
        if (replaced == entry) return;
        if (replaced != null) makeEmpty(newPath, replaced);
        Entry aside = hidden.remove(to);
        LiveFaults.Action move = () -> {
            if (aside != null) volume.change(model -> model.flushReplacement(entry.inode));
            apply(new FileOp.Rename(path, newPath), from, to);
            if (replaced != null) release(replaced, to);
        };
        if (Orphans.isHidden(to.text())) {
            hidden.put(from, entry);
            move.run();
        } else if (aside != null && isDurablyAside(aside, to)) {
            // a sync has kept the first half of this rename, so the second must not be lost
            move.run();
            live.keep(from, to);
            live.changeNames("rename", newPath, () -> {});
        } else live.changeNames("rename", newPath, move, from, to);
    }

    private boolean isDurablyAside(Entry file, Name former) {
        Image durable = volume.model().durable();
        return durable.pathOf(file.inode).isPresent()
                && !durable.inode(file.inode).names().contains(former);
    }

    void exchange(String path, String another) throws IOException {
        if (named(path) == named(another)) return;
        Name from = name(path);
        Name to = name(another);
        live.changeNames("exchange", another, () -> apply(new FileOp.Exchange(path, another), from, to), from, to);
    }

    /** A folder counts as empty if it has only files that were deleted while open. These lose their hidden names. */
    private void makeEmpty(String path, Entry folder) throws IOException {
        if (!volume.inode(folder).hasEntries()) return;
        List<String> names = List.copyOf(volume.inode(folder).entries().keySet());
        if (!names.stream().allMatch(Orphans::isHidden)) throw new Refused(Refused.NOT_EMPTY);
        for (String hiddenName : names) {
            String hiddenPath = path + "/" + hiddenName;
            Entry file = named(hiddenPath);
            orphans.add(Orphans.nameOf(file.inode), file);
            delete(hiddenPath);
        }
    }

    private void apply(FileOp op, Name... changed) throws IOException {
        volume.apply(op);
        for (Name name : changed) volume.entry(name.folder()).written = Instant.now();
    }

    private void release(Entry entry, Name lost) throws IOException {
        if (Orphans.isHidden(lost.text())) orphans.add(lost.text(), entry);
        if (!volume.inode(entry).names().isEmpty()) return;
        live.deleted(entry.inode);
        if (orphans.contains(entry)) volume.pin(entry);
        else volume.forget(entry);
    }
}
