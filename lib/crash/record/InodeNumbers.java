package crash.record;

import disk.Image;
import disk.Inode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import trace.FileStatus;
import trace.NativeFiles;
import trace.ProcessMemory;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;

/**
 * Shows programs the inode numbers of an image in place of those of its copy. A real crash keeps these numbers, and
 * programs such as log shippers store them.
 */
public final class InodeNumbers implements TraceListener {
    private static final int STAT = 4;
    private static final int FSTAT = 5;
    private static final int LSTAT = 6;
    private static final int GETDENTS64 = 217;
    private static final int NEWFSTATAT = 262;
    private static final int STATX = 332;
    // the offsets in struct stat, struct statx and struct linux_dirent64
    private static final int STAT_INODE = 8;
    private static final int STATX_INODE = 32;
    private static final int STATX_DEVICE = 136;
    private static final int ENTRY_LENGTH = 16;
    /** Moves the number of a new file away from those that are shown for others. */
    private static final long DISTANCE = 1L << 30;

    private final long device;
    private final Map<Long, Long> shownByReal = new HashMap<>();
    private final Set<Long> taken = new HashSet<>();

    /** The folder must hold this image. */
    public InodeNumbers(Image image, Path folder) {
        device = NativeFiles.status(folder.toString()).orElseThrow().id().device();
        Map<String, Long> paths = image.paths();
        paths.put("", Image.ROOT);
        paths.forEach((path, inode) -> {
            if (image.inode(inode).attribute(Inode.NUMBER) instanceof Long shown && taken.add(shown))
                NativeFiles.linkStatus(folder + "/" + path)
                        .ifPresent(file -> shownByReal.put(file.id().inode(), shown));
        });
    }

    /** The number that programs see for a file on the folder's device. */
    public long shown(long real) {
        if (shownByReal.containsKey(real)) return shownByReal.get(real);
        long number = real;
        while (taken.contains(number)) number += DISTANCE;
        return number;
    }

    @Override
    public List<SyscallRule> syscalls() {
        return Stream.of(STAT, FSTAT, LSTAT, GETDENTS64, NEWFSTATAT, STATX)
                .map(SyscallRule::always)
                .toList();
    }

    @Override
    public void syscallEntered(Syscall call) {
        switch (call.number()) {
            case STAT, FSTAT, LSTAT -> afterSuccess(call, (memory, _) -> showInStat(memory, call.argument(1)));
            case NEWFSTATAT -> afterSuccess(call, (memory, _) -> showInStat(memory, call.argument(2)));
            case STATX -> afterSuccess(call, (memory, _) -> showInStatx(memory, call.argument(4)));
            case GETDENTS64 -> {
                if (listsOwnDevice(call))
                    afterSuccess(call, (memory, length) -> showInEntries(memory, call.argument(1), length));
            }
            default -> {}
        }
    }

    @FunctionalInterface
    private interface Edit {
        void apply(ProcessMemory memory, int result) throws IOException;
    }

    private static void afterSuccess(Syscall call, Edit edit) {
        if (call.hasRun() || !call.thread().program().isAccessible()) return;
        call.onReturn(result -> {
            if (result.orElse(-1) >= 0) edit.apply(call.thread().program().memory(), (int) result.getAsLong());
        });
    }

    private boolean listsOwnDevice(Syscall call) {
        return NativeFiles.status(call.thread().files().pathOf(call.intArgument(0)))
                .map(FileStatus::id)
                .filter(id -> id.device() == device)
                .isPresent();
    }

    private void showInStat(ProcessMemory memory, long address) throws IOException {
        ByteBuffer fields = memory.read(address, STAT_INODE + Long.BYTES);
        if (NativeFiles.deviceOfStat(fields.getLong(0)) == device)
            show(memory, address + STAT_INODE, fields.getLong(STAT_INODE));
    }

    private void showInStatx(ProcessMemory memory, long address) throws IOException {
        ByteBuffer fields = memory.read(address, STATX_DEVICE + Long.BYTES);
        if (NativeFiles.device(fields.getInt(STATX_DEVICE), fields.getInt(STATX_DEVICE + Integer.BYTES)) == device)
            show(memory, address + STATX_INODE, fields.getLong(STATX_INODE));
    }

    private void showInEntries(ProcessMemory memory, long address, int length) throws IOException {
        ByteBuffer entries = memory.read(address, length);
        for (int at = 0; at < length; at += Short.toUnsignedInt(entries.getShort(at + ENTRY_LENGTH)))
            show(memory, address + at, entries.getLong(at));
    }

    private void show(ProcessMemory memory, long address, long real) throws IOException {
        long number = shown(real);
        if (number == real) return;
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        memory.write(address, bytes.putLong(number).array());
    }
}
