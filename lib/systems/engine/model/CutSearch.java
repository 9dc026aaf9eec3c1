package systems.engine.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Searches for a consistent cut: a set of writes whose last write to each key gives the value that was read. It begins
 * with the required writes, and adds only those that the values force. A conflict therefore proves that no cut exists.
 */
final class CutSearch {
    /** The rules by which one write forces others. Each includes those before it. */
    enum Rule {
        /** Keys are independent. */
        PER_KEY,
        /** A write counts for all its keys. */
        ATOMIC,
        /** A write forces all that were acknowledged before it was sent. */
        ORDERED
    }

    /** The key must have this version or a later one, for the given reason, and has neither. */
    record Conflict(KeyHistory history, int version, Optional<String> reason) {}

    private final List<KeyHistory> keys;
    private final Map<Integer, String> values;
    private final Predicate<Write> required;
    private final long returned;
    /** The writes that the values force, each with a key that shows it. */
    private final Map<Write, Integer> shown = new HashMap<>();

    private Write newest;

    CutSearch(List<KeyHistory> keys, Map<Integer, String> values, Predicate<Write> required, long returned) {
        this.keys = keys;
        this.values = values;
        this.required = required;
        this.returned = returned;
    }

    Optional<Conflict> conflict(Rule rule) {
        shown.clear();
        newest = null;
        int before;
        do {
            before = shown.size();
            for (KeyHistory history : keys) {
                int least = history.lastVersion(write -> isInCut(write, rule));
                int version = history.find(values.get(history.key), least, returned);
                if (version == KeyHistory.NONE)
                    return Optional.of(new Conflict(history, least, reason(history, least)));
                if (version > 0 && isForced(history, version, rule)) add(history.write(version), history.key);
            }
        } while (shown.size() > before);
        return Optional.empty();
    }

    private boolean isInCut(Write write, Rule rule) {
        if (required.test(write) || shown.containsKey(write)) return true;
        return rule == Rule.ORDERED && newest != null && write.acknowledged < newest.called;
    }

    /** A later delete explains an absent key as well. Only in an ordered cut does it imply this one. */
    private boolean isForced(KeyHistory history, int version, Rule rule) {
        return switch (rule) {
            case PER_KEY -> false;
            case ATOMIC -> history.find(history.value(version), version + 1, returned) == KeyHistory.NONE;
            case ORDERED -> true;
        };
    }

    private void add(Write write, int key) {
        shown.putIfAbsent(write, key);
        if (newest == null || write.called > newest.called) newest = write;
    }

    private Optional<String> reason(KeyHistory history, int version) {
        if (version == 0 || required.test(history.write(version))) return Optional.empty();
        Integer sibling = shown.get(history.write(version));
        if (sibling != null) return Optional.of(KeyRange.name(sibling) + " shows the same batch");
        return Optional.of(KeyRange.name(shown.get(newest)) + " shows the later " + newest);
    }
}
