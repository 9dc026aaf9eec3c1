package crash.record;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import trace.FileStatus;
import trace.NativeFiles;
import trace.ThreadFiles;

/**
 * Notices the last close of a file that was truncated to nothing, at which ext4 begins to write it. Before each event
 * it looks whether the file is still open. That covers duplicates, children, exec and exit, without a stop at close.
 */
final class EmptiedFiles {
    /** The link of a descriptor has this permission if that is open for writing. */
    private static final int OWNER_WRITE = 0200;

    private final Supplier<Collection<ThreadFiles>> processes;
    private final Set<Long> emptied = new HashSet<>();
    private final Map<Long, Descriptor> open = new TreeMap<>();

    private record Descriptor(String path, FileStatus.Id file) {
        boolean isOpenForWriting() {
            return NativeFiles.status(path).filter(it -> it.id().equals(file)).isPresent()
                    && NativeFiles.linkStatus(path)
                            .filter(it -> (it.permissions() & OWNER_WRITE) != 0)
                            .isPresent();
        }
    }

    EmptiedFiles(Supplier<Collection<ThreadFiles>> processes) {
        this.processes = processes;
    }

    void add(long inode) {
        emptied.add(inode);
    }

    void forget(long inode) {
        emptied.remove(inode);
        open.remove(inode);
    }

    void noteOpen(long inode, FileStatus file, String descriptorPath) {
        if (emptied.contains(inode)) open.put(inode, new Descriptor(descriptorPath, file.id()));
    }

    /** Forgets and returns those that were closed. */
    List<Long> takeClosed(boolean othersRun) {
        List<Long> closed = new ArrayList<>();
        for (Map.Entry<Long, Descriptor> entry : open.entrySet()) {
            if (entry.getValue().isOpenForWriting()) continue;
            FileStatus.Id file = entry.getValue().file();
            Optional<Descriptor> other = search(file);
            // one search can miss a descriptor that a running process is moving
            if (other.isEmpty() && othersRun) other = search(file);
            other.ifPresentOrElse(entry::setValue, () -> closed.add(entry.getKey()));
        }
        closed.forEach(open::remove);
        closed.forEach(emptied::remove);
        return closed;
    }

    private Optional<Descriptor> search(FileStatus.Id file) {
        return processes.get().stream()
                .flatMap(process -> process.descriptors().stream().map(process::pathOf))
                .map(path -> new Descriptor(path, file))
                .filter(Descriptor::isOpenForWriting)
                .findFirst();
    }
}
