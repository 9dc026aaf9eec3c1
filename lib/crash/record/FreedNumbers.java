package crash.record;

import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import trace.FileStatus;
import trace.NativeFiles;
import trace.ThreadFiles;

/**
 * The inode numbers of deleted files. On ext4, a new file gets the lowest of these that no process still uses. A tmpfs
 * never reuses one, and the recorder's own descriptors would keep ext4 from it.
 */
final class FreedNumbers {
    private final Supplier<Collection<ThreadFiles>> processes;
    /** The real numbers, by those that programs have seen. */
    private final Map<Long, Long> deleted = new TreeMap<>();

    FreedNumbers(Supplier<Collection<ThreadFiles>> processes) {
        this.processes = processes;
    }

    void add(long shown, FileStatus file) {
        deleted.put(shown, file.id().inode());
    }

    /** Returns the number for a new file, if any is free. */
    Optional<Long> take(boolean mayBeMapped) {
        if (deleted.isEmpty()) return Optional.empty();
        Set<Long> inUse = realNumbersInUse(mayBeMapped);
        Optional<Long> lowest = deleted.entrySet().stream()
                .filter(it -> !inUse.contains(it.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
        lowest.ifPresent(deleted::remove);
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
}
