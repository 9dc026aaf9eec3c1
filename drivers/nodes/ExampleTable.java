import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The data of an example store in Java. Raft rebuilds it from a snapshot and the log at each start. */
final class ExampleTable {
    private static final int ROW_WORDS = 3;

    /** A row has a key, its value and the log index of its write. */
    private final NavigableMap<String, List<String>> rows = new TreeMap<>();

    private long lastWrite;

    /** Executes a committed write, and returns whether it changed the key. */
    synchronized boolean write(long index, List<String> request) {
        lastWrite = index;
        String key = request.get(1);
        String old = rows.containsKey(key) ? rows.get(key).get(1) : null;
        return switch (request.getFirst()) {
            case "set" -> put(key, request.get(2));
            case "append" -> put(key, old == null ? request.get(2) : old + request.get(2));
            case "compare-and-set" -> request.get(2).equals(old) && put(key, request.get(3));
            case "delete" -> rows.remove(key) != null;
            default -> throw new IllegalArgumentException("entry " + index + " is no write: " + request.getFirst());
        };
    }

    private boolean put(String key, String value) {
        rows.put(key, List.of(key, value, String.valueOf(lastWrite)));
        return true;
    }

    synchronized List<String> get(String key) {
        return rows.getOrDefault(key, List.of());
    }

    synchronized List<String> scan(String prefix) {
        return rows.tailMap(prefix).values().stream()
                .takeWhile(row -> row.getFirst().startsWith(prefix))
                .flatMap(List::stream)
                .toList();
    }

    synchronized long lastWrite() {
        return lastWrite;
    }

    /** The index of the last write, then all rows. Equal tables give equal lists. */
    synchronized List<String> snapshot() {
        List<String> words = new ArrayList<>(scan(""));
        words.addFirst(String.valueOf(lastWrite));
        return words;
    }

    synchronized void restore(List<String> snapshot) {
        lastWrite = Long.parseLong(snapshot.getFirst());
        rows.clear();
        for (int i = 1; i < snapshot.size(); i += ROW_WORDS)
            rows.put(snapshot.get(i), List.copyOf(snapshot.subList(i, i + ROW_WORDS)));
    }
}
