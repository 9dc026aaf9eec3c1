package crash.record;

import disk.FileOp;
import disk.Inode;
import java.io.IOException;
import java.nio.file.attribute.FileTime;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import trace.FileStatus;
import trace.NativeFiles;

/** Records changes of a file's mode, which a new owner or access control list can also cause, and of its time. */
record AttributeCalls(Session session, FileCall call) {
    private static final Set<FileSyscall> SET_TIMES =
            EnumSet.of(FileSyscall.UTIME, FileSyscall.UTIMES, FileSyscall.FUTIMESAT, FileSyscall.UTIMENSAT);
    private static final int AT_SYMLINK_NOFOLLOW = 0x100;

    /** Whether the call changes a symbolic link itself, and not its target. */
    static boolean changesSymlink(FileCall call) {
        boolean follows = switch (call.type()) {
            case LCHOWN, LSETXATTR, LREMOVEXATTR -> false;
            case SETXATTRAT, REMOVEXATTRAT -> !call.hasFlag(2, AT_SYMLINK_NOFOLLOW);
            case UTIMENSAT, FCHMODAT2 -> !call.hasFlag(3, AT_SYMLINK_NOFOLLOW);
            case FCHOWNAT -> !call.hasFlag(4, AT_SYMLINK_NOFOLLOW);
            default -> true;
        };
        return !follows
                && NativeFiles.linkTarget(call.locate(call.target()).path()).isPresent();
    }

    void record() throws IOException {
        Optional<FileStatus> file = changesSymlink(call)
                ? NativeFiles.linkStatus(call.locate(call.target()).path())
                : call.status(call.target());
        if (file.isEmpty()) session.runWithoutEffect(call);
        Optional<Long> inode = file.flatMap(session.folder::inodeOf);
        if (inode.isEmpty() || session.run(call).orElse(0) < 0) return;
        if (SET_TIMES.contains(call.type())) recordTime(inode.get());
        else recordMode(inode.get());
        session.recordTimes(inode.get());
    }

    void recordMode(long inode) {
        status(inode)
                .map(FileStatus::permissions)
                .filter(permissions ->
                        permissions != session.log.names().inode(inode).permissions())
                .ifPresent(permissions -> session.log.add("chmod", new FileOp.Chmod(inode, permissions)));
    }

    private void recordTime(long inode) {
        status(inode)
                .ifPresent(file -> session.log.add(
                        "utimes", new FileOp.SetAttribute(inode, Inode.MODIFIED, FileTime.from(file.modified()))));
    }

    private Optional<FileStatus> status(long inode) {
        return session.log.names().pathOf(inode).flatMap(session.folder::status).or(() -> call.status(call.target()));
    }
}
