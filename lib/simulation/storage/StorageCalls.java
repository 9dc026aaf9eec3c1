package simulation.storage;

import crash.live.DiskCall;
import crash.record.FollowedFolders;
import crash.record.RecordingFailure;
import disk.live.Refused;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Errno;
import simulation.kernel.Kernel;
import simulation.kernel.Sys;
import simulation.kernel.Treatment;
import trace.FileStatus;
import trace.NativeFiles;
import trace.SyscallRule;

/** The calls that change or sync files. Its handler comes last, and so gets only those that are to reach Linux. */
public final class StorageCalls {
    private final Kernel kernel;
    private final Disks disks;

    private StorageCalls(Kernel kernel, Disks disks) {
        this.kernel = kernel;
        this.disks = disks;
    }

    public static void install(Kernel kernel) {
        var log = new FileLog(kernel);
        var disks = new Disks(kernel, log);
        CallHandler handler = new StorageCalls(kernel, disks)::handle;
        for (SyscallRule rule : FollowedFolders.rules()) {
            Sys call = Sys.of(rule.number());
            if (call.treatment() == Treatment.ABSENT || call.treatment() == Treatment.REFUSED) continue;
            if (rule.mask() == 0) kernel.handle(call, handler);
            else kernel.handleIf(call, rule.argument(), rule.mask(), handler);
        }
        kernel.handleFirst(Sys.STATFS, new FreeSpace(disks));
        kernel.handleFirst(Sys.FSTATFS, new FreeSpace(disks));
        kernel.provide(Disks.class, disks);
        kernel.provide(FileLog.class, log);
        kernel.serve("disk", disks);
    }

    private void handle(Call call) throws IOException {
        disks.log.entered(call);
        try {
            if (call.sys() == Sys.SYNC || call.sys() == Sys.SYNCFS) syncAll(call);
            else follow(call);
        } catch (Refused e) {
            call.fail(e.errno);
            disks.log.returned(call);
        } catch (RecordingFailure e) {
            if (e.reason() != RecordingFailure.Reason.UNSUPPORTED && e.reason() != RecordingFailure.Reason.UNAVAILABLE)
                throw e;
            call.refuse("this on a lossy disk: " + e.getMessage());
        }
    }

    /** The real call would sync the file systems of the whole machine. */
    private void syncAll(Call call) throws IOException {
        Optional<FileStatus> file = Optional.empty();
        if (call.sys() == Sys.SYNCFS) {
            file = NativeFiles.status(call.thread().tracee().files().pathOf(call.intArgument(0)));
            if (file.isEmpty()) throw new Refused(Errno.EBADF);
        }
        await(call, disks.syncAll(call, file), true, 0);
    }

    private void follow(Call call) throws IOException {
        SyncTimes.noteOpen(call);
        List<DiskCall> parts = disks.follow(call);
        boolean syncs =
                parts.isEmpty() ? SyncTimes.isSync(call) : parts.getFirst().hasSyncs();
        if (parts.isEmpty() && !syncs) {
            disks.log.declined(call);
            return;
        }
        long result = call.syscall().run().orElse(-Errno.ESRCH);
        await(call, parts, syncs && result >= 0, result);
    }

    private void await(Call call, List<DiskCall> parts, boolean syncs, long result) throws IOException {
        long nanos = 0;
        if (syncs) {
            nanos = SyncTimes.draw(call.node());
            for (DiskCall part : parts) nanos += part.delayNanos();
        }
        new DiskWait(kernel, disks, parts, kernel.clock().deadlineIn(nanos), result).handle(call);
        if (!call.isAnswered()) disks.log.waits(call);
    }
}
