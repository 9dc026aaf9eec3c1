package crash.record;

import disk.FileOp;
import disk.Inode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.commons.lang3.StringUtils;
import trace.FileStatus;
import trace.NativeFiles;
import trace.ThreadFiles;
import trace.ThreadFiles.Location;

/**
 * Records the calls that change directory entries. It looks at the entries afterwards instead of at the result, which
 * also works if the thread was killed in the call.
 */
record NameCalls(Session session, FileCall call) {
    private static final int RENAME_EXCHANGE = 2;
    static final int FLAGS_ARGUMENT = 4;
    private static final short AF_UNIX = 1;
    private static final int MAX_ADDRESS_BYTES = 110;

    /** The entry that the call creates, replaces or removes. Most sockets have none. */
    static Optional<Location> target(FileCall call) {
        if (call.type() != FileSyscall.BIND) return Optional.of(call.locate(call.target()));
        return call.read(call.argument(1), Math.clamp(call.syscall().intArgument(2), Short.BYTES, MAX_ADDRESS_BYTES))
                .filter(address -> address.getShort() == AF_UNIX)
                .map(path -> StringUtils.substringBefore(
                        StandardCharsets.UTF_8.decode(path).toString(), "\0"))
                .filter(path -> !path.isEmpty())
                .map(path -> call.files().locate(ThreadFiles.WORKING_DIRECTORY, path, false));
    }

    static boolean links(FileCall call) {
        return call.type() == FileSyscall.LINK || call.type() == FileSyscall.LINKAT;
    }

    /** Whether a hard link is made to the target of a symbolic link, or to an open file. */
    static boolean followsSource(FileCall call) {
        return call.type() == FileSyscall.LINKAT && call.syscall().intArgument(FLAGS_ARGUMENT) != 0;
    }

    static boolean exchanges(FileCall call) {
        return call.type() == FileSyscall.RENAMEAT2 && call.hasFlag(FLAGS_ARGUMENT, RENAME_EXCHANGE);
    }

    void record() throws IOException {
        Optional<Location> target = target(call);
        if (target.isPresent()) recordAt(target.get());
    }

    void recordAt(Location target) throws IOException {
        if (NativeFiles.status(target.directory()).isEmpty()) {
            session.runWithoutEffect(call);
            return;
        }
        switch (call.type()) {
            case RENAME, RENAMEAT, RENAMEAT2 -> rename(target);
            case LINK, LINKAT -> link(target);
            default -> recordEntry(target);
        }
    }

    /** Runs a call that creates an empty entry, or removes one. */
    private void recordEntry(Location entry) throws IOException {
        Optional<String> inside = session.folder.pathOf(entry);
        if (inside.isEmpty() || session.failsToUnlink(call, entry)) return;
        String path = inside.get();
        Optional<FileStatus> real = session.folder.status(path);
        Optional<Inode> known = session.log.names().find(path);
        if (real.isPresent() && known.isEmpty()) new NewEntries(session).create(path, real.get());
        else if (real.isEmpty() && known.isPresent())
            session.log.add(known.get().isFolder() ? "rmdir" : "unlink", path, new FileOp.Unlink(path));
    }

    private boolean fails() throws IOException {
        return session.run(call).orElse(0) < 0;
    }

    private void link(Location entry) throws IOException {
        Optional<String> inside = session.folder.pathOf(entry);
        if (inside.isEmpty()) return;
        String path = inside.get();
        Optional<FileStatus> source = call.status(call.source());
        Optional<Long> unnamed = source.filter(file -> file.links() == 0).flatMap(session.folder::inodeOf);
        if (unnamed.isPresent()) {
            session.folder.reader(unnamed.get(), call.resolve(call.source()));
            session.log.beginCall(List::of);
            session.diff.recordStores(unnamed.get()); // only files with a name are compared at each event
        }
        if (fails() || session.log.names().find(path).isPresent()) return;
        if (unnamed.isEmpty()) crossBorder("link", path);
        else if (session.folder.status(path).isPresent())
            session.log.add("link", path, new FileOp.Link(path, unnamed.get()));
    }

    private void rename(Location entry) throws IOException {
        Optional<String> from = session.folder.pathOf(call.locate(call.source()));
        Optional<String> to = session.folder.pathOf(entry);
        if (from.isEmpty() && to.isEmpty()) return;
        if (to.isPresent() ? session.failsToUnlink(call, entry) : fails()) return;
        if (from.isPresent() && to.isPresent()) renameInside(from.get(), to.get());
        else crossBorder("rename", to.orElseGet(from::get));
    }

    private void renameInside(String from, String to) {
        Optional<Long> moved = session.log.names().inodeAt(from);
        if (moved.isEmpty() || moved.equals(session.log.names().inodeAt(to)) || !moved.equals(realInode(to))) return;
        session.log.add("rename", to, exchanges(call) ? new FileOp.Exchange(from, to) : new FileOp.Rename(from, to));
    }

    /** Records an entry that may have come from outside, or may have gone there. */
    private void crossBorder(String name, String path) throws IOException {
        Optional<FileStatus> real = session.folder.status(path);
        Optional<Long> known = session.log.names().inodeAt(path);
        if (real.isEmpty()) known.ifPresent(_ -> session.log.add(name, path, new FileOp.Unlink(path)));
        else if (known.isEmpty() || !known.equals(realInode(path)))
            new NewEntries(session).adopt(name, path, real.get());
    }

    private Optional<Long> realInode(String path) {
        return session.folder.status(path).flatMap(session.folder::inodeOf);
    }
}
