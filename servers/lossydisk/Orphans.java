package lossydisk;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Keeps a replaced or deleted file reachable for a moment after its last close. A call that has already looked up its
 * name arrives under libfuse's hidden name. It must get the old file, or an atomic rename would show as a missing one.
 */
final class Orphans {
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final String HIDDEN = ".fuse_hidden";

    private final Map<String, Orphan> byName = new HashMap<>();
    private final LongSupplier nanoTime;

    private record Orphan(Entry file, long expiryNanos) {}

    Orphans(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Whether libfuse gave this name or path to a file that was deleted while open. No power loss leaves one. */
    static boolean isHidden(String path) {
        return path.startsWith(HIDDEN, path.lastIndexOf('/') + 1);
    }

    /** The name of an open file whose folder is gone. */
    static String nameOf(long inode) {
        return HIDDEN + "-" + inode;
    }

    void add(String hiddenName, Entry file) {
        byName.put(hiddenName, new Orphan(file, nanoTime.getAsLong() + GRACE.toNanos()));
    }

    Optional<Entry> find(String name) {
        return Optional.ofNullable(byName.get(name)).map(Orphan::file);
    }

    boolean contains(Entry file) {
        return byName.values().stream().anyMatch(orphan -> orphan.file() == file);
    }

    /** Returns the files that have just lost their last hidden name. */
    Set<Entry> expire() {
        long now = nanoTime.getAsLong();
        Set<Entry> expired = new HashSet<>();
        for (var orphans = byName.values().iterator(); orphans.hasNext(); ) {
            Orphan orphan = orphans.next();
            if (orphan.file().handles > 0 || now - orphan.expiryNanos() <= 0) continue;
            orphans.remove();
            expired.add(orphan.file());
        }
        expired.removeIf(this::contains);
        return expired;
    }

    void clear() {
        byName.clear();
    }
}
