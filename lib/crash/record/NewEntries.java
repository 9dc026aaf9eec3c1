package crash.record;

import disk.FileOp;
import disk.Inode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import kit.Leftovers;
import trace.FileStatus;
import trace.NativeFile;
import trace.NativeFiles;

/** Adds real directory entries to the model. */
final class NewEntries {
    private final Session session;
    /** The inodes that are new to the model, and have no path there yet. */
    private final Map<FileStatus.Id, Long> imported = new HashMap<>();

    NewEntries(Session session) {
        this.session = session;
    }

    /** Records an entry without content. */
    void create(String path, FileStatus file) {
        long inode = register(file);
        session.created(file);
        if (file.isSymlink()) {
            session.log.add("symlink", path, new FileOp.Symlink(path, inode, targetOf(path)));
            return;
        }
        session.log.add(
                file.isDirectory() ? "mkdir" : "create",
                path,
                new FileOp.Create(path, inode, typeOf(path, file), file.permissions()));
    }

    private long register(FileStatus file) {
        long inode = session.log.names().nextInode();
        session.folder.register(file, inode);
        return inode;
    }

    /** Records an entry that was linked or moved here. All that it contains appears with one change of a name. */
    void adopt(String name, String path, FileStatus file) throws IOException {
        boolean replaces = session.log.names().find(path).isPresent();
        session.log.add(name, path, new FileOp.Link(path, inodeOf(name, path, file), replaces));
        if (!imported.isEmpty()) session.mapped.scan();
    }

    /** Imports the file or folder, unless the model has it. */
    private long inodeOf(String name, String path, FileStatus file) throws IOException {
        Optional<Long> known = session.folder.inodeOf(file).or(() -> Optional.ofNullable(imported.get(file.id())));
        if (known.isPresent()) return known.get();
        Map<String, Long> entries = file.isDirectory() ? entriesOf(name, path) : Map.of();
        long inode = register(file);
        imported.put(file.id(), inode);
        byte[] bytes = file.isRegular() ? read(inode, path, file) : new byte[0];
        byte[] synced = session.outside.isUnsynced(file) ? new byte[0] : bytes;
        var op = new FileOp.Import(inode, typeOf(path, file), file.permissions(), targetOf(path), synced, entries);
        session.log.add(name, path, op);
        if (synced.length < bytes.length) session.log.add(name, path, new FileOp.Write(inode, 0, bytes));
        return inode;
    }

    private Map<String, Long> entriesOf(String name, String path) throws IOException {
        Map<String, Long> entries = new TreeMap<>();
        for (Path entry : new TreeSet<>(Leftovers.entries(Path.of(session.folder.absolute(path))))) {
            String below = path + "/" + entry.getFileName();
            Optional<FileStatus> status = session.folder.status(below);
            if (status.isPresent()) entries.put(entry.getFileName().toString(), inodeOf(name, below, status.get()));
        }
        return entries;
    }

    private byte[] read(long inode, String path, FileStatus file) throws IOException {
        session.log.requireRoom(file.size());
        byte[] bytes = new byte[Math.toIntExact(file.size())];
        Optional<NativeFile> reader = session.folder.reader(inode, session.folder.absolute(path));
        if (reader.isPresent()) reader.get().read(0, bytes);
        return bytes;
    }

    private String targetOf(String path) {
        return NativeFiles.linkTarget(session.folder.absolute(path)).orElse("");
    }

    private static Inode.Type typeOf(String path, FileStatus file) {
        return Inode.Type.of(file.mode())
                .orElseThrow(() -> RecordingFailure.unsupported("it creates the device " + path));
    }
}
