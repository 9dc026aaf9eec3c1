package lossydisk;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Keeps a replaced or deleted file reachable for a moment after its last close. A call that has already looked up its
 * name arrives under libfuse's hidden name. It must get the old file, or an atomic rename would show as a missing one.
 */
final class Orphans {
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final Map<String, Orphan> byName = new HashMap<>();
    private final LongSupplier nanoTime;

    private record Orphan(Entry file, long expiryNanos) {}

    Orphans(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void add(String hiddenName, Entry file) {
        byName.put(hiddenName, new Orphan(file, nanoTime.getAsLong() + GRACE.toNanos()));
    }

    /** Returns null for any other name. */
    Entry find(String name) {
        Orphan orphan = byName.get(name);
        return orphan == null ? null : orphan.file();
    }

    void expire() throws IOException {
        long now = nanoTime.getAsLong();
        removeIf(orphan -> orphan.file().handles == 0 && now - orphan.expiryNanos() > 0);
    }

    void clear() throws IOException {
        removeIf(_ -> true);
    }

    private void removeIf(Predicate<Orphan> condition) throws IOException {
        for (var orphans = byName.values().iterator(); orphans.hasNext(); ) {
            Orphan orphan = orphans.next();
            if (!condition.test(orphan)) continue;
            orphans.remove();
            Kept.unpin(orphan.file());
        }
    }
}
