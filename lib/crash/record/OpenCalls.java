package crash.record;

import disk.FileOp;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import trace.FileStatus;
import trace.NativeFiles;
import trace.ThreadFiles.Description;
import trace.ThreadFiles.Location;

/** Records the opening of a file if that creates or empties it. That of a FIFO is not awaited, as it can block. */
record OpenCalls(Session session, FileCall call) {
    static final int O_APPEND = 02000;

    private static final int O_WRONLY = 01;
    static final int O_RDWR = 02;
    private static final int O_CREAT = 0100;
    private static final int O_TRUNC = 01000;
    private static final int O_PATH = 010000000;
    private static final int O_TMPFILE = 020000000;
    private static final int RESOLVE_IN_ROOT = 0x10;
    // the offsets in struct open_how
    private static final int HOW_FLAGS = 0;
    private static final int HOW_RESOLVE = 16;

    static final int MAY_CHANGE = O_WRONLY | O_RDWR | O_CREAT | O_TRUNC;

    static long flags(FileCall call) {
        return switch (call.type()) {
            case CREAT -> O_WRONLY | O_CREAT | O_TRUNC;
            case OPENAT2 -> how(call, HOW_FLAGS);
            default -> call.argument(flagsIndex(call));
        };
    }

    private static int flagsIndex(FileCall call) {
        return call.target().pathIndex() + 1;
    }

    private static long how(FileCall call, int offset) {
        return call.read(call.argument(2) + offset, Long.BYTES)
                .map(ByteBuffer::getLong)
                .orElse(0L);
    }

    static Location locate(FileCall call) {
        call.requireAccess();
        String path = call.target().pathIn(call.syscall());
        boolean inRoot = call.type() == FileSyscall.OPENAT2 && (how(call, HOW_RESOLVE) & RESOLVE_IN_ROOT) != 0;
        return inRoot
                ? call.files().locateBelow(call.descriptor(), path)
                : call.files().locate(call.descriptor(), path, true);
    }

    static boolean isUnnamed(FileCall call) {
        return (flags(call) & O_TMPFILE) != 0;
    }

    /** Whether the program may just want to read or lock an existing file. */
    static boolean mayOnlyRead(FileCall call) {
        return (flags(call) & (O_WRONLY | O_TRUNC)) == 0;
    }

    static boolean isWritable(Description open) {
        return (open.flags() & (O_WRONLY | O_RDWR)) != 0;
    }

    /** Whether the call is known to make a new file if it succeeds. */
    static boolean creates(FileCall call) {
        long flags = flags(call);
        if ((flags & (O_CREAT | O_TMPFILE)) == 0 || (flags & O_PATH) != 0 || !call.isAccessible()) return false;
        return (flags & O_TMPFILE) != 0
                || NativeFiles.status(locate(call).path()).isEmpty();
    }

    void record() throws IOException {
        long flags = flags(call);
        if ((flags & (O_CREAT | O_TRUNC | O_TMPFILE)) == 0 || (flags & O_PATH) != 0) return;
        Location location = locate(call);
        Optional<FileStatus> existing = NativeFiles.status(location.path());
        if (existing.isEmpty()) new NameCalls(session, call).recordAt(location);
        else if ((flags & O_TMPFILE) != 0) createUnnamed(existing.get());
        else if (session.isOutput(existing.get())) keepOutput(flags);
        else if (existing.get().isRegular()) reopen(existing.get(), flags);
    }

    private void createUnnamed(FileStatus directory) throws IOException {
        if (session.folder.inodeOf(directory).isEmpty() || !session.succeeds(call)) return;
        NativeFiles.status(openedPath()).ifPresent(file -> {
            long inode = session.log.names().nextInode();
            session.folder.register(file, inode);
            session.created(file);
            session.log.add("create", new FileOp.CreateUnnamed(inode, file.permissions()));
        });
    }

    /** A script's {@code > /dev/stdout} would erase the earlier output, which it does not do to a terminal. */
    private void keepOutput(long flags) {
        if (call.type() == FileSyscall.OPEN || call.type() == FileSyscall.OPENAT)
            call.syscall().runWith(flagsIndex(call), (flags & ~O_TRUNC) | O_APPEND);
    }

    private void reopen(FileStatus file, long flags) throws IOException {
        Optional<Long> known = session.folder.inodeOf(file);
        if (known.isEmpty()) return;
        if ((flags & O_TRUNC) == 0) session.runWithoutEffect(call);
        else empty(known.get(), file);
    }

    private void empty(long inode, FileStatus file) throws IOException {
        OptionalLong result = session.run(call);
        if (result.isEmpty()) {
            session.diff.recordAll("truncate", inode);
        } else if (result.getAsLong() >= 0) {
            session.log.add("truncate", new FileOp.Truncate(inode, 0));
            session.emptied.add(inode);
            session.emptied.noteOpen(inode, file, openedPath());
        }
    }

    private String openedPath() {
        return call.files().pathOf((int) call.syscall().run().orElseThrow());
    }
}
