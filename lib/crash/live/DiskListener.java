package crash.live;

import crash.record.FollowedFolders;
import crash.record.RecordingFailure;
import disk.live.Refused;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import trace.FileStatus;
import trace.NativeFiles;
import trace.Register;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;
import trace.Tracee;
import trace.Tracer;

/** Passes the file calls of one start of a node to its {@link TracedDisks}, and holds a thread while a disk demands it. */
record DiskListener(TracedDisks disks, FollowedDisk own) implements TraceListener {
    private static final int SYNC = 162;
    private static final int SYNCFS = 306;
    /** fsync, fdatasync and msync. */
    private static final Set<Integer> SYNCS_OF_FILES = Set.of(74, 75, 26);
    /** io_setup and io_uring_setup. The effects of asynchronous I/O could not be followed. */
    private static final List<Integer> ASYNCHRONOUS = List.of(206, 425);

    private static final int EBADF = 9;
    private static final int ENOSYS = 38;

    @Override
    public List<SyscallRule> syscalls() {
        return Stream.concat(
                        FollowedFolders.rules().stream(), ASYNCHRONOUS.stream().map(SyscallRule::always))
                .toList();
    }

    @Override
    public void attached(Tracer tracer) {
        disks.processes.add(tracer);
    }

    @Override
    public void denied(String reason) {
        disks.fail(RecordingFailure.unsupported(reason));
    }

    @Override
    public void failed(Throwable cause) {
        disks.fail(cause);
    }

    @Override
    public void foreignSyscallEntered(Tracee thread) {
        disks.fail(RecordingFailure.unsupported("it makes 32-bit system calls"));
    }

    @Override
    public void syscallEntered(Syscall call) {
        if (ASYNCHRONOUS.contains(call.number())) {
            disks.noteAsynchronousIo();
            call.refuse(ENOSYS);
        } else {
            disks.locked(() -> handle(call));
        }
    }

    private void handle(Syscall call) throws IOException {
        try {
            if (call.number() == SYNC || call.number() == SYNCFS) syncAll(call);
            else follow(call);
        } catch (Refused e) {
            call.refuse(e.errno);
        }
        List<DiskCall> parts = disks.takeParts();
        if (parts.isEmpty() || !call.hasRun() || call.run().isEmpty()) return;
        disks.requireRoom(Math.max(0, call.run().getAsLong()));
        long dueNanos = System.nanoTime()
                + parts.stream()
                        .filter(DiskCall::hasSyncs)
                        .mapToLong(DiskCall::delayNanos)
                        .sum();
        Tracee thread = call.thread();
        if (!mayReturn(thread, parts, dueNanos))
            thread.holdUntil(
                    () -> disks.locked(() -> mayReturn(thread, parts, dueNanos)).orElse(true));
    }

    /** A real sync would keep all nodes waiting for the lock, and the model decides what is durable. */
    private void follow(Syscall call) throws IOException {
        if (SYNCS_OF_FILES.contains(call.number())) call.replaceBy(() -> 0);
        disks.folders.follow(call, _ -> -ENOSYS);
    }

    /** Each node is a machine of its own, so the call covers its disk, and the one that holds the named file. */
    private void syncAll(Syscall call) throws IOException {
        Optional<FileStatus> file = Optional.empty();
        if (call.number() == SYNCFS) {
            file = NativeFiles.status(call.thread().files().pathOf(call.intArgument(0)));
            if (file.isEmpty()) throw new Refused(EBADF);
        }
        call.replaceBy(() -> 0);
        if (call.run().isEmpty()) return;
        for (FollowedDisk disk : disks.all())
            if (disk.equals(own) || file.filter(disk.followed()::holds).isPresent()) disk.beginSyncOfAll();
    }

    /** Completes the syncs of a call that has run, if its disks allow that. It sets the result of a call that fails. */
    private static boolean mayReturn(Tracee thread, List<DiskCall> parts, long dueNanos) throws IOException {
        parts.forEach(DiskCall::noticeStall);
        try {
            if (parts.stream().anyMatch(DiskCall::isAborted)) throw new Refused(Refused.IO);
            if (System.nanoTime() - dueNanos < 0) return false;
            for (DiskCall part : parts) if (!part.finish()) return false;
        } catch (Refused e) {
            thread.set(Register.RAX, -e.errno);
        }
        return true;
    }
}
