package crash.record;

import disk.FileOp;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import trace.FileStatus;
import trace.Syscall;
import trace.ThreadFiles;

/** Turns the system calls in one folder into file operations. The calls run one at a time, and so have one order. */
abstract class Session {
    final OperationLog log;
    final RealFolder folder;
    final ContentDiff diff;
    final MappedFiles mapped;
    final EmptiedFiles emptied;
    final OutsideFiles outside;
    final AsyncCalls async = new AsyncCalls(this);
    /** The inodes of the writes that wait for their data, and so run outside the lock. */
    final List<Long> blockedWrites = new ArrayList<>();

    long printedBytes;

    Session(
            Path root,
            OperationLog log,
            OutsideFiles outside,
            Watches watches,
            Supplier<Collection<ThreadFiles>> processes) {
        this.log = log;
        this.outside = outside;
        folder = new RealFolder(root, log, watches);
        diff = new ContentDiff(log, folder);
        mapped = new MappedFiles(log, folder, diff, processes);
        emptied = new EmptiedFiles(processes);
        mapped.scan();
    }

    void record(FileCall call) throws IOException {
        switch (call.type().family) {
            case OPEN -> new OpenCalls(this, call).record();
            case WRITE -> new WriteCalls(this, call).record();
            case EXTENT -> new ExtentCalls(this, call).record();
            case NAME -> new NameCalls(this, call).record();
            case ATTRIBUTE -> new AttributeCalls(this, call).record();
            case SYNC -> new SyncCalls(this, call).record();
            case MAP -> new MapCalls(this, call).record();
            case ASYNC -> async.inspect(call);
            case WATCH -> folder.watches.add(call);
            case STATUS -> {}
        }
    }

    /** Runs a call that cannot wait for another thread. There is no result if the thread was killed in it. */
    OptionalLong run(FileCall call) throws IOException {
        catchUp(call.type().family == FileSyscall.Family.WRITE);
        log.beginCall(() -> callersOf(call));
        return call.syscall().run();
    }

    /**
     * Runs a call by path that changes nothing as the folder is now. Left to itself, it could be overtaken by another
     * thread's recorded call, and then have an effect.
     */
    abstract void runWithoutEffect(FileCall call);

    /** Whether other threads go on while a call is examined. */
    boolean othersRun() {
        return true;
    }

    boolean succeeds(FileCall call) throws IOException {
        return run(call).orElse(-1) >= 0;
    }

    /** Runs a sync call, and records its operations if it succeeds. */
    void sync(FileCall call, String name, List<FileOp> ops) throws IOException {
        if (!succeeds(call)) return;
        for (FileOp op : ops) log.add(name, op instanceof FileOp.OnInode it ? log.pathOf(it.inode()) : "", op);
    }

    /** The device on which the program believes the folder to be. */
    long apparentDevice() {
        return folder.device();
    }

    /** Follows a call that may block. */
    abstract void onReturn(FileCall call, Syscall.Return action) throws IOException;

    /** Records a change of an inode's times that no operation has accounted for. */
    void recordTimes(long inode) {}

    /** Runs a call that may take the last name from the file at this entry. Returns whether it has failed. */
    boolean failsToUnlink(FileCall call, ThreadFiles.Location entry) throws IOException {
        return run(call).orElse(0) < 0;
    }

    /** Precedes the operation that creates this file. */
    void created(FileStatus file) {}

    List<String> callersOf(FileCall call) {
        return List.of();
    }

    /** Precedes a write to the folder. An exception keeps it from running. */
    void admitWrite(FileCall call, long inode, long offset) {}

    /** As {@link #admitWrite}, for a reservation of space. */
    void admitAllocation(long inode, long offset, long length) {}

    /** Records the stores and closes since the last event. */
    void catchUp() throws IOException {
        catchUp(false);
    }

    private void catchUp(boolean beforeWrite) throws IOException {
        List<Long> closed = emptied.takeClosed(othersRun());
        if (beforeWrite && closed.isEmpty()) mapped.recordStoresIfCheap();
        else mapped.recordStores();
        for (long inode : closed) {
            log.beginCall(List::of);
            log.add("close", new FileOp.Close(inode));
        }
    }

    /** Whether it is the file or terminal that gets the printed output. */
    boolean isOutput(FileStatus file) {
        return false;
    }
}
