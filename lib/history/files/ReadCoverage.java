package history.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kit.verdict.PassRule;

/**
 * Finds the acknowledged writes of a history that no read covers. A successful read covers a write of its key if it
 * began after the acknowledgement, or returned the written value.
 */
final class ReadCoverage {
    private final Map<String, Key> keys = new LinkedHashMap<>();
    private boolean needsFinalReads;
    private boolean spansKeys;

    private record Write(long callNanos, long returnNanos, Object value) {}

    private static final class Key {
        private final List<Write> writes = new ArrayList<>();
        private final Map<Object, Long> lastSeenNanos = new HashMap<>();
        private long lastReadNanos = Long.MIN_VALUE;
        private long lastFailedReadNanos = Long.MIN_VALUE;

        boolean covers(Write write) {
            return write.returnNanos < lastReadNanos
                    || write.callNanos < lastSeenNanos.getOrDefault(write.value, Long.MIN_VALUE);
        }
    }

    /** Adds an acknowledged write. The value is null if no read could identify it. */
    void write(String key, long callNanos, long returnNanos, Object value) {
        keys.computeIfAbsent(key, _ -> new Key()).writes.add(new Write(callNanos, returnNanos, value));
    }

    void read(String key, long callNanos, long returnNanos, Collection<?> values) {
        Key read = keys.computeIfAbsent(key, _ -> new Key());
        read.lastReadNanos = Math.max(read.lastReadNanos, callNanos);
        values.forEach(value -> read.lastSeenNanos.merge(value, returnNanos, Math::max));
    }

    void failedRead(String key, long callNanos) {
        Key read = keys.computeIfAbsent(key, _ -> new Key());
        read.lastFailedReadNanos = Math.max(read.lastFailedReadNanos, callNanos);
    }

    /** For a model that checks nothing but the final reads. */
    void requireFinalReads() {
        needsFinalReads = true;
    }

    /** For transactions, whose workloads leave many keys after a write or two: their writes count together. */
    void countAcrossKeys() {
        spansKeys = true;
    }

    /** Adds the operations of a model whose reads identify no single write. All others are writes. */
    void addAll(List<Op> history, String readFunction) {
        for (Op op : history) {
            if (!op.ok() && op.is(readFunction)) failedRead(op.key(), op.callNanos());
            if (!op.ok()) continue;
            if (op.is(readFunction)) read(op.key(), op.callNanos(), op.returnNanos(), List.of());
            else write(op.key(), op.callNanos(), op.returnNanos(), null);
        }
    }

    /** Reports each key with acknowledged writes as an attempt. If unread writes are allowed, they are left out. */
    PassRule rule(boolean allowUnread) {
        var rule = new PassRule(allowUnread ? "keys with a write and a later read" : "keys with acknowledged writes");
        long writes = keys.values().stream().mapToLong(key -> key.writes.size()).sum();
        boolean mostOfAllRead = 2 * unread() < writes;
        keys.forEach((name, key) -> {
            long read = key.writes.stream().filter(key::covers).count();
            boolean mostRead = spansKeys ? mostOfAllRead : 2 * read > key.writes.size();
            long counted = allowUnread || (mostRead && endsWithoutFinalRead(key)) ? read : key.writes.size();
            if (counted > 0) rule.ended(name, counted, counted - read);
        });
        return rule;
    }

    /** A workload that reads as it goes may stop after any write. */
    private boolean endsWithoutFinalRead(Key key) {
        boolean finalReadFailed = key.writes.stream().allMatch(write -> write.returnNanos < key.lastFailedReadNanos);
        return !needsFinalReads && !finalReadFailed;
    }

    long unread() {
        return keys.values().stream()
                .mapToLong(key ->
                        key.writes.stream().filter(write -> !key.covers(write)).count())
                .sum();
    }
}
