package lossydisk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import lossydisk.Entry.Change;
import lossydisk.Entry.Name;

/**
 * The folder that holds what a power cut leaves. The disk says what gets there, and when. The folder itself is never
 * forced: this machine keeps its power.
 */
final class Kept {
    /** What libfuse calls a file that was deleted while it is open; no power cut leaves one. */
    private static final String DELETED = ".fuse_hidden";
    /** Begins the name of what is on its way from one name to another. */
    private static final String NAMELESS = ".nameless-";

    private static final String NOTES = "user:";
    /** This process may always write there. */
    private static final int OURS = 0600;

    private final Path folder;
    private final boolean takesNotes;
    /** Folders whose names are not kept as they are seen, and whatever has another mode, owner, time or note. */
    private final Set<Entry> changed = new LinkedHashSet<>();

    private Entry root;
    private int nameless;

    Kept(Path folder) throws IOException {
        this.folder = folder;
        takesNotes = Files.getFileStore(folder).supportsFileAttributeView(UserDefinedFileAttributeView.class);
    }

    Path folder() {
        return folder;
    }

    /** What is there now. Changes that were still to come are forgotten. */
    Entry load() throws IOException {
        changed.clear();
        return root = load(folder, new HashMap<>());
    }

    private Entry load(Path path, Map<Object, Entry> linked) throws IOException {
        Map<String, Object> told = Files.readAttributes(
                path, "unix:mode,uid,gid,size,nlink,fileKey,lastModifiedTime", LinkOption.NOFOLLOW_LINKS);
        var entry = new Entry((int) told.get("mode"), (int) told.get("uid"), (int) told.get("gid"));
        if (entry.isFile() && (int) told.get("nlink") > 1) {
            Entry known = linked.putIfAbsent(told.get("fileKey"), entry);
            if (known != null) return known;
        }
        entry.written = ((FileTime) told.get("lastModifiedTime")).toInstant();
        if (entry.isFile()) entry.size = entry.keptSize = entry.valid = (long) told.get("size");
        if (entry.isLink()) entry.target = Files.readSymbolicLink(path).toString();
        if ((entry.isFile() || entry.isFolder()) && takesNotes)
            Files.readAttributes(path, NOTES + "*").forEach((name, value) -> entry.notes.put(name, (byte[]) value));
        if (entry.isFolder()) loadAll(path, entry, linked);
        return entry;
    }

    boolean takesNotes() {
        return takesNotes;
    }

    private void loadAll(Path path, Entry folder, Map<Object, Entry> linked) throws IOException {
        try (var files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                var name = new Name(folder, file.getFileName().toString());
                if (isDeleted(name.name()) || name.name().startsWith(NAMELESS)) {
                    Files.delete(file);
                    continue;
                }
                Entry entry = load(file, linked);
                entry.kept.add(name);
                entry.places.add(name);
                folder.keptNames.put(name.name(), entry);
                folder.names.put(name.name(), entry);
            }
        }
    }

    static boolean isDeleted(String name) {
        return name.startsWith(DELETED);
    }

    int waiting() {
        return changed.size();
    }

    /** Its names are not those that are kept. */
    void differs(Entry folder) {
        changed.add(folder);
    }

    /** Comes to what is kept of the entry together with its names or bytes. */
    void later(Entry entry, Change change) {
        entry.changes.add(change);
        changed.add(entry);
    }

    /** All names and modes. */
    void keepAll() throws IOException {
        for (Entry entry : List.copyOf(changed)) keep(entry);
    }

    /** The names in a folder, and where it is itself; of anything else its mode, owner, time and notes. */
    void keep(Entry entry) throws IOException {
        changed.remove(entry);
        if (entry != root && entry.places.isEmpty()) return;
        if (entry.isFolder()) {
            reach(entry);
            Set<String> names = new TreeSet<>(entry.names.keySet());
            names.addAll(entry.keptNames.keySet());
            for (String name : names) keep(new Name(entry, name));
        }
        if (entry == root || !entry.kept.isEmpty()) changeNow(entry);
    }

    private static void changeNow(Entry entry) throws IOException {
        while (!entry.changes.isEmpty()) entry.changes.poll().apply();
    }

    private void reach(Entry folder) throws IOException {
        if (folder != root && folder.kept.isEmpty() && !folder.places.isEmpty())
            keep(folder.places.iterator().next());
    }

    /**
     * What has this name is kept under it. Whatever had it before, and has another one by now, is kept under that one.
     */
    void keep(Name wanted) throws IOException {
        Deque<Name> work = new ArrayDeque<>(List.of(wanted));
        while (!work.isEmpty()) {
            Name name = work.poll();
            Entry now = name.folder().names.get(name.name());
            Entry before = name.folder().keptNames.get(name.name());
            if (now == before) continue;
            reach(name.folder());
            if (before != null) leave(before, name, work);
            if (now != null && name.folder().keptNames.get(name.name()) != now) enter(now, name);
        }
    }

    private void leave(Entry entry, Name name, Deque<Name> work) throws IOException {
        name.folder().keptNames.remove(name.name());
        Name aside = new Name(root, NAMELESS + ++nameless); // at once: its files may move to its successor of this name
        Files.move(path(name), path(aside));
        entry.kept.remove(name);
        entry.kept.add(aside);
        if (entry.kept.size() == 1 && !entry.places.isEmpty()) {
            work.add(entry.places.iterator().next());
        } else {
            for (String below : List.copyOf(entry.keptNames.keySet())) keep(new Name(entry, below));
            close(entry);
            Files.delete(path(aside));
            entry.kept.remove(aside);
        }
    }

    private void enter(Entry entry, Name name) throws IOException {
        Name former = entry.kept.stream()
                .filter(n -> n.folder().names.get(n.name()) != entry)
                .findFirst()
                .orElse(null);
        if (former != null) {
            Files.move(path(former), path(name));
            entry.kept.remove(former);
            former.folder().keptNames.remove(former.name());
        } else if (entry.kept.isEmpty()) make(entry, path(name));
        else Files.createLink(path(name), path(entry));
        entry.kept.add(name);
        name.folder().keptNames.put(name.name(), entry);
        changeNow(entry);
    }

    private static void make(Entry entry, Path to) throws IOException {
        if (entry.isLink()) Files.createSymbolicLink(to, Path.of(entry.target));
        else if (entry.isFolder()) Files.createDirectory(to);
        else if (entry.isFile()) Files.createFile(to);
        else SpecialFiles.create(to, entry.mode);
        if (!entry.isLink()) Files.setAttribute(to, "unix:mode", entry.permissions() | OURS);
        Files.setAttribute(
                to,
                "unix:uid",
                entry.uid,
                LinkOption.NOFOLLOW_LINKS); // root can have a disk whose owner is another one
        Files.setAttribute(to, "unix:gid", entry.gid, LinkOption.NOFOLLOW_LINKS);
    }

    private Path path(Entry entry) {
        return entry == root ? folder : path(entry.kept.iterator().next());
    }

    private Path path(Name name) {
        return path(name.folder()).resolve(name.name());
    }

    /** @param attribute such as {@code unix:uid} */
    void set(Entry entry, String attribute, Object value) throws IOException {
        // Java may open a file to set its time, which blocks on a FIFO
        if (value instanceof FileTime && Entry.isSpecial(entry.mode)) return;
        Files.setAttribute(path(entry), attribute, attribute.equals("unix:mode") ? (int) value | OURS : value);
    }

    /** @param value null for none any more */
    void note(Entry entry, String name, byte[] value) throws IOException {
        if (value != null) Files.setAttribute(path(entry), NOTES + name, ByteBuffer.wrap(value));
        else
            Files.getFileAttributeView(path(entry), UserDefinedFileAttributeView.class)
                    .delete(name);
    }

    /** The bytes of a file that was fsynced, and whose name is kept. One that was deleted is not. */
    void store(Entry file) throws IOException {
        if (file.kept.isEmpty()) return;
        changeNow(file);
        store(file, file.pages, file.size);
        file.pages.clear();
    }

    /** Keeps a state of the file, which may be older than the one that programs see. */
    void store(Entry file, Map<Long, byte[]> pages, long size) throws IOException {
        if (file.kept.isEmpty()) return;
        shorten(file);
        for (var page : pages.entrySet()) writePage(file, page.getKey(), page.getValue(), size);
        extend(file, size);
        file.keptSize = file.valid = size;
    }

    /** Fills the kept file with zeros up to this size. */
    void extend(Entry file, long size) throws IOException {
        if (channel(file).size() < size) channel(file).write(ByteBuffer.allocate(1), size - 1);
    }

    void writePage(Entry file, long number, byte[] page, long fileSize) throws IOException {
        long at = number * Entry.PAGE;
        var bytes = ByteBuffer.wrap(page, 0, (int) Math.min(Entry.PAGE, fileSize - at));
        while (bytes.hasRemaining()) channel(file).write(bytes, at + bytes.position());
    }

    boolean isZero(Entry file, long page) throws IOException {
        var bytes = ByteBuffer.allocate(Entry.PAGE);
        read(file, bytes, page * Entry.PAGE);
        return Arrays.equals(bytes.array(), new byte[Entry.PAGE]);
    }

    /** Bytes that reach the disk without an fsync, just before the power goes. */
    void storePart(Entry file, ByteBuffer bytes, long offset) throws IOException {
        shorten(file);
        for (long at = offset; bytes.hasRemaining(); ) at += channel(file).write(bytes, at);
    }

    /** To the bytes that still count. */
    void shorten(Entry file) throws IOException {
        if (file.valid >= file.keptSize || file.kept.isEmpty()) return;
        channel(file).truncate(file.valid);
        file.keptSize = file.valid;
    }

    /** Fills the buffer as far as there are kept bytes that count. */
    void read(Entry file, ByteBuffer into, long offset) throws IOException {
        while (into.hasRemaining() && channel(file).read(into, offset + into.position()) >= 0) {
            /* goes on */
        }
    }

    private FileChannel channel(Entry file) throws IOException {
        if (file.channel != null) return file.channel;
        if (file.pinned != null && file.kept.isEmpty()) return file.pinned;
        Path path = path(file);
        return file.channel = FileChannel.open(
                path,
                Files.isWritable(path)
                        ? Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE)
                        : Set.of(StandardOpenOption.READ));
    }

    void pin(Entry file) throws IOException {
        if (file.isFile() && file.pinned == null && !file.kept.isEmpty()) file.pinned = FileChannel.open(path(file));
    }

    static void unpin(Entry file) throws IOException {
        if (file.pinned != null) file.pinned.close();
        file.pinned = null;
    }

    /** It is opened again when somebody reads or stores it. */
    static void close(Entry file) throws IOException {
        if (file.channel != null) file.channel.close();
        file.channel = null;
    }
}
