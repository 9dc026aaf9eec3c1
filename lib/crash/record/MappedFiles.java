package crash.record;

import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import trace.MemoryMapping;
import trace.ThreadFiles;

/**
 * Finds the stores to shared mappings, which make no system call, by comparing the files before each event. The order
 * of the stores between two comparisons is unknown, so no kill may come between their events.
 */
final class MappedFiles {
    /** The bytes that may be compared for each write call. Larger files are not compared before every write. */
    private static final long BUDGET_PER_WRITE = 256 << 10;
    /** After comparing so many bytes, it pays to look which files are still mapped. */
    private static final long RESCAN_BYTES = 16 << 20;

    private static final int MAX_PASSES = 4;

    private final OperationLog log;
    private final RealFolder folder;
    private final ContentDiff diff;
    private final Supplier<Collection<ThreadFiles>> processes;
    private final Set<Long> writable = new TreeSet<>();
    private boolean hasReadOnly;
    private long bytesPerPass;
    private long budget;
    private long bytesSinceScan;
    /** The first event whose disk may lack earlier stores. */
    private OptionalInt uncertainFrom = OptionalInt.empty();

    MappedFiles(OperationLog log, RealFolder folder, ContentDiff diff, Supplier<Collection<ThreadFiles>> processes) {
        this.log = log;
        this.folder = folder;
        this.diff = diff;
        this.processes = processes;
    }

    void add(long inode, boolean isWritable) {
        if (isWritable) writable.add(inode);
        else hasReadOnly = true;
    }

    void forget(long inode) {
        writable.remove(inode);
    }

    boolean isWritable(long inode) {
        return writable.contains(inode);
    }

    boolean hasWritable() {
        return !writable.isEmpty();
    }

    /** Records the stores, and stops comparing the files that are no longer mapped. */
    void refresh() throws IOException {
        Set<Long> stillMapped = inUse();
        recordStores();
        writable.retainAll(stillMapped);
    }

    /** Whether mprotect could make a further file writable. */
    boolean hasReadOnly() {
        return hasReadOnly;
    }

    /** Adds the mappings that the processes have now, and returns the inodes of the writable ones. */
    Set<Long> scan() {
        Set<Long> found = new HashSet<>();
        for (ThreadFiles process : processes.get()) {
            for (MemoryMapping mapping : process.sharedMappings()) {
                Optional<Long> inode = folder.inodeOf(process, mapping);
                inode.ifPresent(it -> add(it, mapping.isWritable()));
                if (mapping.isWritable()) inode.ifPresent(found::add);
            }
        }
        bytesSinceScan = 0;
        return found;
    }

    /** The files to which a live process can store at any time. */
    Set<Long> inUse() {
        if (writable.isEmpty()) return Set.of();
        Set<Long> found = scan();
        if (!found.containsAll(writable)) found.addAll(scan()); // one look can miss a mapping that is being moved
        return found;
    }

    void recordStoresIfCheap() throws IOException {
        if (writable.isEmpty()) return;
        if (!log.isMergingZeros()) budget += BUDGET_PER_WRITE;
        if (!log.isMergingZeros() && budget >= bytesPerPass) recordStores();
        else if (uncertainFrom.isEmpty()) uncertainFrom = OptionalInt.of(log.nextPosition());
    }

    /** Other threads may store meanwhile. Only a pass without a change shows that the files really were like this. */
    void recordStores() throws IOException {
        if (writable.isEmpty()) return;
        Set<Long> stillMapped = bytesSinceScan > RESCAN_BYTES ? inUse() : writable;
        int first = uncertainFrom.orElse(log.position() + 1);
        int passes = 0;
        while (passes < MAX_PASSES && compareAll()) passes++;
        if (passes > 0) log.joinFrom(first);
        uncertainFrom = passes == MAX_PASSES ? OptionalInt.of(log.position()) : OptionalInt.empty();
        writable.retainAll(stillMapped);
        budget = 0;
    }

    /** Returns whether anything has changed. */
    private boolean compareAll() throws IOException {
        int before = log.position();
        log.beginCall(List::of);
        bytesPerPass = 0;
        for (long inode : writable) if (log.names().pathOf(inode).isPresent()) bytesPerPass += diff.recordStores(inode);
        bytesSinceScan += bytesPerPass;
        return log.position() > before;
    }
}
