package crash.record;

import disk.FileOp;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import trace.FileStatus;

/** Records the calls that change a file without writing bytes: truncation, fallocate and cloning. */
record ExtentCalls(Session session, FileCall call) {
    /** Both clone requests have this bit, and the frequent requests to terminals do not. */
    static final int CLONE_BIT = 0x8000;

    private static final int FICLONE = 0x40049409;
    private static final int FICLONERANGE = 0x4020940d;
    private static final int KEEP_SIZE = 0x01;
    private static final int PUNCH_HOLE = 0x02;
    private static final int ZERO_RANGE = 0x10;

    static boolean clones(FileCall ioctl) {
        int request = ioctl.syscall().intArgument(1);
        return request == FICLONE || request == FICLONERANGE;
    }

    void record() throws IOException {
        int request = call.syscall().intArgument(1);
        if (call.type() == FileSyscall.IOCTL && !clones(call)) return;
        Optional<FileStatus> file = call.status(call.target()).filter(FileStatus::isRegular);
        if (file.isEmpty() && call.type() == FileSyscall.TRUNCATE) session.runWithoutEffect(call);
        Optional<Long> inode = file.flatMap(session.folder::inodeOf);
        if (inode.isEmpty()) return;
        int mode = request & ~KEEP_SIZE;
        if (call.type() == FileSyscall.FALLOCATE && (mode == 0 || mode == ZERO_RANGE))
            session.admitAllocation(inode.get(), call.argument(2), call.argument(3));
        OptionalLong result = session.run(call);
        if (result.orElse(0) < 0) return;
        if (call.type() == FileSyscall.IOCTL) recordByComparison("write", inode.get());
        else if (result.isEmpty()) session.diff.recordAll("truncate", inode.get());
        else if (call.type() == FileSyscall.FALLOCATE) allocate(inode.get(), request);
        else truncate(inode.get(), file.get());
    }

    private void truncate(long inode, FileStatus file) {
        long size = call.argument(1);
        session.log.add("truncate", new FileOp.Truncate(inode, size));
        if (size == 0) session.emptied.add(inode);
        if (call.type() == FileSyscall.FTRUNCATE) session.emptied.noteOpen(inode, file, call.resolve(call.target()));
    }

    private void allocate(long inode, int mode) throws IOException {
        long offset = call.argument(2);
        long length = call.argument(3);
        boolean keepSize = (mode & KEEP_SIZE) != 0;
        switch (mode & ~KEEP_SIZE) {
            case 0 -> session.log.add("fallocate", new FileOp.Allocate(inode, offset, length, keepSize));
            case PUNCH_HOLE -> session.log.add("fallocate", new FileOp.PunchHole(inode, offset, length));
            case ZERO_RANGE -> session.log.add("fallocate", new FileOp.ZeroRange(inode, offset, length, keepSize));
            default -> shift(inode);
        }
    }

    /** To collapse or insert a range, ext4 moves blocks. As unsynced writes, they would allow impossible states. */
    private void shift(long inode) throws IOException {
        int first = session.log.position() + 1;
        recordByComparison("fallocate", inode);
        if (session.log.position() < first) return;
        session.log.add("fallocate", new FileOp.Sync(inode, true));
        session.log.collapseFrom(first);
    }

    private void recordByComparison(String name, long inode) throws IOException {
        session.folder.reader(inode, call.resolve(call.target())); // it may have no name
        session.diff.recordAll(name, inode);
    }
}
