package lossydisk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes the files and byte ranges that a power loss has changed. */
final class Losses {
    private static final int MAX_FILES = 12;
    private static final int MAX_RANGES = 3;

    private final Kept kept;
    private final Set<String> ignored;
    private final List<String> changes = new ArrayList<>();

    Losses(Kept kept, Set<String> ignored) {
        this.kept = kept;
        this.ignored = ignored;
    }

    /** One line, given the root that programs saw and the root that is left. */
    String describe(Entry before, Entry after) throws IOException {
        compareFolders("", before, after);
        if (changes.isEmpty()) return "no file changed, unless it was memory-mapped";
        String first = changes.stream()
                .limit(MAX_FILES)
                .collect(Collectors.joining("; "))
                .replaceAll("\\R", "?");
        return changes.size() > MAX_FILES ? first + "; " + (changes.size() - MAX_FILES) + " more files" : first;
    }

    private void compareFolders(String prefix, Entry before, Entry after) throws IOException {
        Set<String> names = new TreeSet<>(before.names.keySet());
        names.addAll(after.names.keySet());
        for (String name : names) {
            String path = prefix + name;
            Entry seen = before.names.get(name);
            Entry left = after.names.get(name);
            if (ignored.contains(path) || Kept.isDeleted(name)) continue;
            if (seen == null) changes.add(path + " is back");
            else if (left == null) changes.add(path + " is gone");
            else if (!seen.equals(before.keptNames.get(name))) changes.add(path + " is its predecessor again");
            else if (seen.isFolder()) compareFolders(path + "/", seen, left);
            else if (seen.isFile()) compareFiles(path, seen, left);
        }
    }

    private void compareFiles(String path, Entry seen, Entry left) throws IOException {
        List<String> parts = new ArrayList<>();
        if (seen.size != left.size) parts.add("has " + left.size + " bytes in place of " + seen.size);
        NavigableMap<Long, Long> ranges = lostRanges(seen, left);
        if (!ranges.isEmpty())
            parts.add(ranges.entrySet().stream()
                    .limit(MAX_RANGES)
                    .map(range -> range.getKey() + "-" + range.getValue())
                    .collect(Collectors.joining(
                            ", ", "lost the writes to bytes ", ranges.size() > MAX_RANGES ? " and more" : "")));
        if (!parts.isEmpty()) changes.add(path + " " + String.join(", and ", parts));
    }

    /** The last byte of each range by its first. Differences within a page of each other are one range. */
    private NavigableMap<Long, Long> lostRanges(Entry seen, Entry left) throws IOException {
        NavigableMap<Long, Long> ranges = new TreeMap<>();
        Map<Long, byte[]> pages = new TreeMap<>(seen.cached);
        pages.putAll(seen.pages);
        for (var page : pages.entrySet()) {
            long start = page.getKey() * Entry.PAGE;
            int length = Math.clamp(Math.min(seen.size, left.size) - start, 0, Entry.PAGE);
            byte[] now = new byte[length];
            kept.read(left, ByteBuffer.wrap(now), start);
            int first = Arrays.mismatch(now, 0, length, page.getValue(), 0, length);
            if (first < 0) continue;
            int last = length - 1;
            while (now[last] == page.getValue()[last]) last--;
            boolean joins =
                    !ranges.isEmpty() && start + first - ranges.lastEntry().getValue() < Entry.PAGE;
            ranges.put(joins ? ranges.lastKey() : start + first, start + last);
        }
        Kept.close(left);
        return ranges;
    }
}
