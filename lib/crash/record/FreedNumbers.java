package crash.record;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import trace.FileStatus;
import trace.NativeFile;
import trace.NativeFiles;
import trace.ThreadFiles;

/**
 * The inode numbers of deleted files. On ext4, a new file gets the lowest of these that no process still uses. A tmpfs
 * never reuses one, and the recorder's own descriptors would keep ext4 from it.
 */
final class FreedNumbers implements AutoCloseable {
    private static final int MAX_FILES = 64;

    private final RecordedStamps stamps;
    private final Supplier<Collection<ThreadFiles>> processes;
    /** The deleted files, keyed by the inode number that programs saw. */
    private final Map<Long, Deleted> deleted = new TreeMap<>();

    /** It stays open, or a file outside the folder could get its real number, and be shown with the same one. */
    private record Deleted(FileStatus status, NativeFile file) {}

    FreedNumbers(RecordedStamps stamps, Supplier<Collection<ThreadFiles>> processes) {
        this.stamps = stamps;
        this.processes = processes;
    }

    boolean hasRoom() {
        return deleted.size() < MAX_FILES;
    }

    /** Takes over a file that was opened before a call. It is kept if that has taken its last name. */
    void offer(NativeFile file) {
        Optional<FileStatus> status = file.status().filter(it -> it.links() == 0);
        if (status.isEmpty()) file.close();
        else deleted.put(stamps.of(status.get()).number(), new Deleted(status.get(), file));
    }

    /** Returns the number for a new file, if any is free. */
    Optional<Long> take(boolean mayBeMapped) {
        if (deleted.isEmpty()) return Optional.empty();
        Set<Long> inUse = realNumbersInUse(mayBeMapped);
        Optional<Long> lowest = deleted.entrySet().stream()
                .filter(it -> !inUse.contains(it.getValue().status.id().inode()))
                .map(Map.Entry::getKey)
                .findFirst();
        lowest.map(deleted::remove).ifPresent(former -> {
            stamps.number(former.status, Optional.empty());
            former.file.close();
        });
        return lowest;
    }

    private Set<Long> realNumbersInUse(boolean mayBeMapped) {
        Set<Long> numbers = new HashSet<>();
        for (ThreadFiles process : processes.get()) {
            for (int descriptor : process.descriptors())
                NativeFiles.status(process.pathOf(descriptor))
                        .filter(file -> file.isRegular() && file.links() == 0)
                        .ifPresent(file -> numbers.add(file.id().inode()));
            if (mayBeMapped) process.sharedMappings().forEach(mapping -> numbers.add(mapping.inode()));
        }
        return numbers;
    }

    @Override
    public void close() {
        deleted.values().forEach(it -> it.file.close());
        deleted.clear();
    }
}
