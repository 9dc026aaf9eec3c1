package systems.schedule;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** A small model of a store: for each key, in words, what a read may give after all that was asked so far. */
public final class Owed {
    public static final String NOTHING = "nothing";
    private final NavigableMap<String, Set<String>> values = new TreeMap<>(
            (a, b) -> Arrays.compareUnsigned(a.getBytes(StandardCharsets.UTF_8), b.getBytes(StandardCharsets.UTF_8)));

    /** The write was acknowledged. @param value {@link #NOTHING} for a delete */
    public void has(String key, String value) {
        values.put(key, Set.of(value));
    }

    /** The write may have been done. */
    public void mayHave(String key, String value) {
        Set<String> all = new LinkedHashSet<>(of(key));
        all.add(value);
        values.put(key, all);
    }

    public Set<String> of(String key) {
        return values.getOrDefault(key, Set.of(NOTHING));
    }

    /**
     * What a list shows of the keys that have a value and begin so, in the order of their UTF-8 bytes: those behind
     * {@code after}, and in place of keys with a delimiter in their rest all that ends with it, once.
     */
    public List<String> listed(String prefix, String after, String delimiter) {
        var there = values.tailMap(after, false).keySet().stream().filter(key -> !of(key).contains(NOTHING));
        return there.filter(key -> key.startsWith(prefix))
                .map(key -> {
                    int end = delimiter.isEmpty() ? -1 : key.indexOf(delimiter, prefix.length());
                    return end < 0 ? key : key.substring(0, end + delimiter.length());
                })
                .distinct()
                .toList();
    }
}
