package crash.record;

import disk.FileOp;
import disk.Inode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import trace.FileStatus;
import trace.NativeFile;
import trace.NativeFiles;
import trace.Syscall;
import trace.ThreadFiles;

/** One running recording. Its calls run under the recorder's lock, while other threads go on. */
final class RecordingSession extends Session {
    final EventLog events;
    private final Recorder recorder;
    private final FreedNumbers freed;

    RecordingSession(Recorder recorder, Path root, EventLog events, OutsideFiles outside) {
        super(root, events, outside, new Watches(), recorder.processes::files);
        this.recorder = recorder;
        this.events = events;
        freed = new FreedNumbers(recorder.stamps, recorder.processes::files);
        events.stampBy(this::stampOf);
    }

    private Optional<Inode.Stamp> stampOf(long inode) {
        return log.names().pathOf(inode).flatMap(folder::status).map(recorder.stamps::of);
    }

    /** Only the time of change is compared, since a mere read may change that of access. */
    @Override
    void recordTimes(long inode) {
        Optional<Inode.Stamp> recorded = log.names().stampOf(inode);
        if (recorded.isEmpty() || log.isMergingZeros()) return;
        stampOf(inode)
                .map(Inode.Stamp::times)
                .filter(real -> !real.changed().equals(recorded.get().times().changed()))
                .ifPresent(real -> log.add("setattr", new FileOp.SetAttribute(inode, Inode.TIMES, real)));
    }

    /** A watch would see the opening, and get its event of the deletion late. */
    @Override
    boolean failsToUnlink(FileCall call, ThreadFiles.Location entry) throws IOException {
        Optional<NativeFile> former = NativeFiles.linkStatus(entry.path())
                .filter(file -> file.isRegular() && freed.hasRoom() && folder.watches.isEmpty())
                .flatMap(_ -> NativeFiles.open(entry.path()));
        try {
            return super.failsToUnlink(call, entry);
        } finally {
            former.ifPresent(freed::offer);
        }
    }

    @Override
    void created(FileStatus file) {
        boolean mayBeMapped = mapped.hasWritable() || mapped.hasReadOnly();
        recorder.stamps.number(file, file.isRegular() ? freed.take(mayBeMapped) : Optional.empty());
    }

    /** Other threads go on, as they do during a real sync. */
    @Override
    void sync(FileCall call, String name, List<FileOp> ops) throws IOException {
        catchUp();
        // a store to a mapped file changes its times even if it changes no byte
        for (FileOp op : ops)
            if (op instanceof FileOp.Sync it && mapped.isWritable(it.inode())) recordTimes(it.inode());
        int thread = call.thread().id();
        events.beginSync(thread, new EventLog.RunningSync(name, ops, callersOf(call)));
        long dueNanos = System.nanoTime() + recorder.syncTime().toNanos();
        call.thread().holdUntil(() -> System.nanoTime() - dueNanos >= 0);
        call.syscall()
                .onReturn(result -> recorder.ifRecording(current -> {
                    if (current == this) events.endSync(thread, result.orElse(-1) >= 0);
                }));
    }

    @Override
    long apparentDevice() {
        return recorder.originalDevice().orElseGet(folder::device);
    }

    @Override
    List<String> callersOf(FileCall call) {
        return recorder.callersOf(call.thread());
    }

    @Override
    void runWithoutEffect(FileCall call) {
        call.syscall().run();
    }

    @Override
    void onReturn(FileCall call, Syscall.Return action) {
        call.syscall()
                .onReturn(result -> recorder.ifRecording(current -> {
                    if (current != this) return;
                    catchUp();
                    log.beginCall(() -> callersOf(call));
                    action.accept(result);
                }));
    }

    @Override
    boolean isOutput(FileStatus file) {
        return recorder.isOutput(file.id());
    }

    void close() {
        freed.close();
        folder.close();
    }

    Recording finish() throws IOException {
        Set<Long> changing = new HashSet<>(mapped.inUse());
        changing.addAll(blockedWrites);
        catchUp();
        log.beginCall(List::of);
        for (long inode : blockedWrites) diff.recordAll("write", inode);
        Recording recording = events.toRecording();
        async.requireFallback(recording);
        folder.verify(recording.diskAt(recording.lastPosition()).visible(), changing);
        return recording;
    }
}
