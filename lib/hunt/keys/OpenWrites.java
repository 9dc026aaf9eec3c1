package hunt.keys;

import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** The writes of new keys that are in flight. A server may send such a write again after it has taken effect. */
final class OpenWrites {
    static final Duration OVERDUE = Duration.ofMillis(30);

    private final NavigableMap<Long, Key> byStart = new ConcurrentSkipListMap<>();

    <T> T during(Key key, Supplier<T> write) {
        long startNanos = System.nanoTime();
        byStart.put(startNanos, key);
        try {
            return write.get();
        } finally {
            byStart.remove(startNanos, key);
        }
    }

    /** The key of the latest write that has waited long for its answer. Each is returned only once. */
    Optional<Key> takeOverdue() {
        long latestStart = System.nanoTime() - OVERDUE.toNanos();
        return Optional.ofNullable(byStart.headMap(latestStart, false).pollLastEntry())
                .map(Map.Entry::getValue);
    }
}
