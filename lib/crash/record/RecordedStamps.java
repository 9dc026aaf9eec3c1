package crash.record;

import disk.Image;
import disk.Inode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import trace.FileStatus;
import trace.NativeFiles;
import trace.ProcessMemory;
import trace.Syscall;
import trace.SyscallRule;
import trace.TraceListener;

/**
 * Shows programs the inode numbers of an image in place of those of its copy, and likewise the times of access, change
 * and birth. A real crash keeps all these, and programs such as log shippers and Git store them.
 */
public final class RecordedStamps implements TraceListener {
    static final int STAT = 4;
    static final int FSTAT = 5;
    static final int LSTAT = 6;
    private static final int GETDENTS64 = 217;
    static final int NEWFSTATAT = 262;
    private static final int STATX = 332;
    // the offsets in struct stat, struct statx and struct linux_dirent64
    private static final Layout STAT_LAYOUT = new Layout(8, 72, 104, Optional.empty());
    private static final Layout STATX_LAYOUT = new Layout(32, 64, 96, Optional.of(80));
    static final int STAT_BYTES = 144;
    private static final int STATX_DEVICE = 136;
    private static final int STATX_BYTES = 144;
    private static final int ENTRY_LENGTH = 16;
    /** Is added to a new file's inode number if that is already shown for another file. */
    private static final long DISTANCE = 1L << 30;

    private final Set<Long> retired = ConcurrentHashMap.newKeySet();
    private volatile Copy copy = Copy.emptyOn(-1);
    private volatile Optional<String> copyPrefix = Optional.empty();

    /** The offsets of an inode number and of times. */
    private record Layout(int inode, int accessed, int changed, Optional<Integer> born) {}

    /** The files by their real inode numbers, and the set of the numbers that are shown for them. */
    private record Copy(long device, Map<Long, CopiedFile> files, Set<Long> taken) {
        static Copy emptyOn(long device) {
            return new Copy(device, Collections.synchronizedMap(new LinkedHashMap<>()), ConcurrentHashMap.newKeySet());
        }
    }

    /** A recorded time is shown until a program changes the real one. */
    private record CopiedFile(long number, Inode.Times real, Inode.Times recorded) {
        Inode.Times shown(Inode.Times now) {
            return new Inode.Times(
                    now.accessed().equals(real.accessed()) ? recorded.accessed() : now.accessed(),
                    now.changed().equals(real.changed()) ? recorded.changed() : now.changed(),
                    now.born().equals(real.born()) ? recorded.born() : now.born());
        }
    }

    /** Shows the stamps of this image from now on. The folder must hold it. */
    public void show(Image image, Path folder) {
        long device = NativeFiles.status(folder.toString()).orElseThrow().id().device();
        Copy next = Copy.emptyOn(device);
        next.taken.addAll(retired);
        Map<String, Long> paths = image.paths();
        paths.put("", Image.ROOT);
        paths.forEach((path, number) -> {
            Inode inode = image.inode(number);
            if (inode.attribute(Inode.NUMBER) instanceof Long shown
                    && inode.attribute(Inode.TIMES) instanceof Inode.Times times
                    && next.taken.add(shown))
                NativeFiles.linkStatus(folder + "/" + path)
                        .ifPresent(
                                file -> next.files.put(file.id().inode(), new CopiedFile(shown, timesOf(file), times)));
        });
        copy = next;
        copyPrefix = Optional.of(folder.toAbsolutePath() + "/");
    }

    /** A process keeps this file open. It would take a further copy with the same number for it, as for a lock. */
    public void retire(FileStatus file) {
        if (file.id().device() == copy.device) retired.add(shownNumber(file.id().inode()));
    }

    /** For new processes, which have no file open. */
    public void forgetRetired() {
        retired.clear();
    }

    /** The file is shown with this number from now on. Without one, its real number is no longer translated. */
    void number(FileStatus file, Optional<Long> reused) {
        if (copy.device != file.id().device()) copy = Copy.emptyOn(file.id().device());
        copy.files.remove(file.id().inode());
        reused.ifPresent(number -> {
            copy.taken.add(number);
            copy.files.put(file.id().inode(), new CopiedFile(number, timesOf(file), timesOf(file)));
        });
    }

    public boolean showsAny() {
        return !copy.files.isEmpty();
    }

    /** Gives the real number and the shown one of each file in which they differ, in the order of the paths. */
    public void forEachRenumbered(BiConsumer<Long, Long> action) {
        copy.files.forEach((real, file) -> {
            if (real != file.number) action.accept(real, file.number);
        });
    }

    /** What programs see of a file in the folder. */
    public Inode.Stamp of(FileStatus file) {
        long real = file.id().inode();
        return new Inode.Stamp(FileTime.from(file.modified()), shownNumber(real), shownTimes(real, timesOf(file)));
    }

    private static Inode.Times timesOf(FileStatus file) {
        return new Inode.Times(file.accessed(), file.changed(), file.id().born());
    }

    private long shownNumber(long real) {
        Copy present = copy;
        if (present.files.containsKey(real)) return present.files.get(real).number;
        long number = real;
        while (present.taken.contains(number)) number += DISTANCE;
        return number;
    }

    private Inode.Times shownTimes(long real, Inode.Times times) {
        CopiedFile file = copy.files.get(real);
        return file == null ? times : file.shown(times);
    }

    @Override
    public List<SyscallRule> syscalls() {
        return Stream.of(STAT, FSTAT, LSTAT, GETDENTS64, NEWFSTATAT, STATX)
                .map(SyscallRule::always)
                .toList();
    }

    @Override
    public void syscallEntered(Syscall call) {
        if (!showsAny()) return;
        switch (call.number()) {
            case STAT, FSTAT, LSTAT -> editAnswer(call, 1, STAT_BYTES, this::showInStat);
            case NEWFSTATAT -> editAnswer(call, 2, STAT_BYTES, this::showInStat);
            case STATX -> editAnswer(call, 4, STATX_BYTES, this::showInStatx);
            case GETDENTS64 -> {
                if (listsOwnDevice(call)) editAnswer(call, 1, 0, this::showInEntries);
            }
            default -> {}
        }
    }

    /** The answer is where the argument points. It has so many bytes, and as many more as the call returns. */
    private void editAnswer(Syscall call, int argument, int bytes, Predicate<ByteBuffer> edit) {
        if (call.hasRun() || !call.thread().program().isAccessible()) return;
        call.onReturn(result -> {
            if (result.orElse(-1) < 0) return;
            ProcessMemory memory = call.thread().program().memory();
            long address = call.argument(argument);
            byte[] answer =
                    memory.read(address, bytes + (int) result.getAsLong()).array();
            if (edit.test(ByteBuffer.wrap(answer).order(ByteOrder.LITTLE_ENDIAN))) memory.write(address, answer);
        });
    }

    private boolean listsOwnDevice(Syscall call) {
        return NativeFiles.status(call.thread().files().pathOf(call.intArgument(0)))
                .filter(file -> file.id().device() == copy.device)
                .isPresent();
    }

    /** Whether an absolute path leads into the folder that was last shown. */
    boolean isInCopy(String path) {
        return copyPrefix.filter(path::startsWith).isPresent();
    }

    boolean showInStat(ByteBuffer fields) {
        return NativeFiles.deviceOfStat(fields.getLong(0)) == copy.device && showIn(fields, STAT_LAYOUT);
    }

    private boolean showInStatx(ByteBuffer fields) {
        long device = NativeFiles.device(fields.getInt(STATX_DEVICE), fields.getInt(STATX_DEVICE + Integer.BYTES));
        return device == copy.device && showIn(fields, STATX_LAYOUT);
    }

    private boolean showIn(ByteBuffer fields, Layout at) {
        long real = fields.getLong(at.inode);
        Instant born = at.born.map(offset -> NativeFiles.timeAt(fields, offset)).orElse(Instant.EPOCH);
        Inode.Times times = shownTimes(
                real,
                new Inode.Times(NativeFiles.timeAt(fields, at.accessed), NativeFiles.timeAt(fields, at.changed), born));
        fields.putLong(at.inode, shownNumber(real));
        put(fields, at.accessed, times.accessed());
        put(fields, at.changed, times.changed());
        at.born.ifPresent(offset -> put(fields, offset, times.born()));
        return true;
    }

    private boolean showInEntries(ByteBuffer entries) {
        for (int at = 0; at < entries.limit(); at += Short.toUnsignedInt(entries.getShort(at + ENTRY_LENGTH)))
            entries.putLong(at, shownNumber(entries.getLong(at)));
        return entries.limit() > 0;
    }

    private static void put(ByteBuffer fields, int offset, Instant time) {
        fields.putLong(offset, time.getEpochSecond()).putInt(offset + Long.BYTES, time.getNano());
    }
}
