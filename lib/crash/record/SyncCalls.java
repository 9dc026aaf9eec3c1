package crash.record;

import disk.FileOp;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import trace.FileStatus;

/** Records the syncs that succeed. One in which the thread was killed promises nothing. */
record SyncCalls(Session session, FileCall call) {
    void record() throws IOException {
        if (call.type() == FileSyscall.SYNC) {
            syncAll();
            return;
        }
        Optional<FileStatus> file = call.status(call.target());
        if (file.isEmpty()) return;
        if (call.type() != FileSyscall.SYNCFS) syncFile(file.get());
        else if (isOnSameFileSystem(file.get())) syncAll();
    }

    /** A copy may lie on another file system than the folder for which it stands in. */
    private boolean isOnSameFileSystem(FileStatus file) {
        return file.id().device() == session.apparentDevice()
                || session.folder.inodeOf(file).isPresent();
    }

    void syncFile(FileStatus file) throws IOException {
        Optional<Long> inode = session.folder.inodeOf(file);
        if (inode.isPresent())
            session.sync(call, name(), List.of(new FileOp.Sync(inode.get(), call.type() == FileSyscall.FDATASYNC)));
        else if (file.isRegular() && !session.isOutput(file))
            session.outside.noteSync(file, call.resolve(call.target()));
    }

    private void syncAll() throws IOException {
        session.outside.noteSyncOfAll();
        session.sync(call, name(), List.of(new FileOp.SyncAll()));
    }

    private String name() {
        return call.type().name().toLowerCase(Locale.ROOT);
    }
}
