package kit.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import kit.Leftovers;
import kit.Unchecked;

/** Masks secrets in the files that a run leaves. Files are read as Latin-1, so that all other bytes stay. */
public final class SecretFiles {
    /** The data of servers is evidence byte for byte. Results are masked when they are made. */
    private static final Set<String> UNTOUCHED = Set.of("data", "result.json", "run.json");

    private static final Pattern STRUCTURED = Pattern.compile(".*\\.(jsonl?|edn|java)");
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?");
    private static final int MAX_LINE_CHARS = 16 << 20;

    private final List<String> values = Secrets.known().stream()
            .map(value -> new String(value.getBytes(UTF_8), ISO_8859_1))
            .toList();

    /** Hashes of the beginnings of all values. A long run knows hundreds, and nearly no line has one. */
    private final BitSet beginnings = new BitSet();

    private SecretFiles() {
        values.forEach(
                value -> beginnings.set(value.chars().limit(Secrets.SHORTEST).reduce(0, SecretFiles::roll)));
    }

    /** Masks all files below this folder. No process may write to them any more. */
    public static void maskBelow(Path folder) {
        new SecretFiles().maskFolder(folder);
    }

    private void maskFolder(Path folder) {
        for (Path entry : Leftovers.entries(folder)) {
            if (UNTOUCHED.contains(entry.getFileName().toString())) continue;
            if (Files.isDirectory(entry, NOFOLLOW_LINKS)) maskFolder(entry);
            else if (Files.isRegularFile(entry, NOFOLLOW_LINKS)) maskFile(entry);
        }
    }

    private void maskFile(Path file) {
        if (file.toFile().length() == 0) return; // reading a lock file would release the lock
        if (!Unchecked.orElse(false, () -> copyMasked(file, Writer.nullWriter()))) return;
        Path masked = file.resolveSibling(file.getFileName() + ".masked");
        try {
            try (Writer out = Files.newBufferedWriter(masked, ISO_8859_1)) {
                copyMasked(file, out);
            }
            Files.move(masked, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            System.err.println("deleting " + file + ", as a secret in it cannot be masked: " + e);
            Unchecked.quietly(() -> Files.delete(file));
        }
    }

    /** Returns whether the copy differs. */
    private boolean copyMasked(Path file, Writer out) throws IOException {
        UnaryOperator<String> mask = maskFor(file.getFileName().toString());
        boolean differs = false;
        var line = new StringBuilder();
        char[] buffer = new char[8192];
        try (Reader in = Files.newBufferedReader(file, ISO_8859_1)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                String chunk = new String(buffer, 0, count);
                int from = 0;
                for (int end = chunk.indexOf('\n'); end >= 0; end = chunk.indexOf('\n', from)) {
                    differs |= flush(line.append(chunk.substring(from, end + 1)), mask, out);
                    from = end + 1;
                }
                if (line.append(chunk.substring(from)).length() >= MAX_LINE_CHARS) differs |= flush(line, mask, out);
            }
        }
        return flush(line, mask, out) || differs;
    }

    private static boolean flush(StringBuilder line, UnaryOperator<String> mask, Writer out) throws IOException {
        String text = line.toString();
        String masked = mask.apply(text);
        out.write(masked);
        line.setLength(0);
        return !masked.equals(text);
    }

    private UnaryOperator<String> maskFor(String name) {
        if (STRUCTURED.matcher(name).matches()) return this::maskStrings;
        return line -> Secrets.mask(line, mayHaveValue(line) ? values : List.of());
    }

    /** A history or schedule must stay readable, also if a secret is a part of one of its numbers. */
    private String maskStrings(String line) {
        if (!mayHaveValue(line)) return line;
        return STRING.matcher(line)
                .replaceAll(found -> Matcher.quoteReplacement(Secrets.maskValues(found.group(), values)));
    }

    private boolean mayHaveValue(String line) {
        int hash = 0;
        for (int i = 0; i < line.length(); i++) {
            hash = roll(hash, line.charAt(i));
            if (beginnings.get(hash)) return true;
        }
        return false;
    }

    /** A hash of as many of the last characters as the shortest secret has. */
    private static int roll(int hash, int next) {
        return ((hash << 4) ^ next) & ((1 << (4 * Secrets.SHORTEST)) - 1);
    }
}
