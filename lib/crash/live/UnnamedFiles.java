package crash.live;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;

/** Frees the memory of the files that have no name. A program that still has one open uses it unobserved. */
final class UnnamedFiles {
    /** A file of O_TMPFILE may get a name, and its close is not seen. An older one then comes in as from outside. */
    private static final int MAX_TEMPORARY_FILES = 8;

    private final FolderMedium medium;
    private final SequencedSet<Long> temporary = new LinkedHashSet<>();
    private final Set<Long> deleted = new LinkedHashSet<>();
    private boolean isDue;

    UnnamedFiles(FolderMedium medium) {
        this.medium = medium;
    }

    void created(long inode) {
        temporary.add(inode);
        if (temporary.size() > MAX_TEMPORARY_FILES) deleted(temporary.getFirst());
    }

    void linked(long inode) {
        temporary.remove(inode);
        deleted.remove(inode);
    }

    void deleted(long inode) {
        temporary.remove(inode);
        deleted.add(inode);
        isDue = true;
    }

    /** Deletions may have become durable. */
    void synced() {
        isDue = true;
    }

    /** This must not come between the operations of one call. */
    void collect() {
        if (!isDue) return;
        isDue = false;
        for (long inode : List.copyOf(deleted)) {
            if (medium.model().durable().pathOf(inode).isPresent()) continue;
            deleted.remove(inode);
            medium.forget(inode);
        }
    }

    void clear() {
        temporary.clear();
        deleted.clear();
    }
}
