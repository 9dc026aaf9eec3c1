package simulation.storage;

import crash.live.FollowedDisk;
import disk.live.Space;
import java.util.Optional;
import simulation.kernel.Call;
import simulation.kernel.CallHandler;
import simulation.kernel.Sys;
import trace.FileStatus;
import trace.NativeFiles;
import trace.ThreadFiles;

/** Corrects the answer of {@code statfs} and {@code fstatfs} for a full disk. */
record FreeSpace(Disks disks) implements CallHandler {
    // the offsets in struct statfs; the available blocks follow the free ones
    private static final int BLOCK_SIZE = 8;
    private static final int FREE_BLOCKS = 24;

    @Override
    public void handle(Call call) {
        for (FollowedDisk disk : disks.all()) {
            Space space = disk.live.space();
            if (space.isLimited() && file(call).filter(disk.followed()::holds).isPresent())
                call.onResult(result -> {
                    if (result == 0) report(call, space.free());
                });
        }
    }

    private static Optional<FileStatus> file(Call call) {
        ThreadFiles files = call.thread().tracee().files();
        if (call.sys() == Sys.FSTATFS) return NativeFiles.status(files.pathOf(call.intArgument(0)));
        String path = call.memory().readString(call.argument(0));
        return NativeFiles.status(
                files.locate(ThreadFiles.WORKING_DIRECTORY, path, true).path());
    }

    private static void report(Call call, long freeBytes) {
        long answer = call.argument(1);
        long blocks = freeBytes / call.memory().readLong(answer + BLOCK_SIZE);
        call.memory().writeLongs(answer + FREE_BLOCKS, blocks, blocks);
    }
}
