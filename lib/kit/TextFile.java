package kit;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Texts of others: what programs write is read whatever its bytes, what people write must be text. */
public final class TextFile {
    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");

    private TextFile() {}

    /** What a program wrote, such as the log of a server: in place of bytes that are no UTF-8 stand replacement characters. */
    public static String of(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** As {@link #of}; empty if the file is missing or cannot be read. */
    public static String orEmpty(Path file) {
        return Unchecked.orElse("", () -> of(file));
    }

    /** As {@link #of}, by lines. */
    public static List<String> lines(Path file) throws IOException {
        return of(file).lines().toList();
    }

    /** Without colour codes. */
    public static String plain(String text) {
        return COLOUR.matcher(text).replaceAll("");
    }

    /** A file that is packed into the kit beside this class. */
    public static String beside(Class<?> type, String name) {
        return Unchecked.get(() -> {
            try (var in = type.getResourceAsStream(name)) {
                return new String(in.readAllBytes(), StandardCharsets.UTF_8);
            }
        });
    }

    /** The lines in the last {@code bytes} of a file; none if it cannot be read. */
    public static List<String> tail(Path file, int bytes) {
        try (var in = Files.newInputStream(file)) {
            long skipped = in.skip(Math.max(0, Files.size(file) - bytes));
            List<String> lines = new String(in.readNBytes(bytes), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            return skipped > 0 && lines.size() > 1 ? lines.subList(1, lines.size()) : lines;
        } catch (IOException e) {
            return List.of();
        }
    }

    /** What a person saved: in UTF-8, or as its byte-order mark says, which is no part of it. @throws IOException that names the line which is neither */
    public static String typed(Path file) throws IOException {
        try (var in = new UnicodeReader(Files.newInputStream(file))) {
            String text = in.readAllAsString();
            if (text.indexOf('\0') >= 0)
                throw new IOException("it is binary, or UTF-16 without a byte-order mark: save it as UTF-8");
            return text;
        } catch (CharacterCodingException e) {
            throw new IOException(
                    "line " + firstBrokenLine(of(file)) + " is not valid UTF-8: save the file as UTF-8", e);
        }
    }

    /** A text as a value in a file of Java properties, which programs read as Latin-1. */
    public static String propertyValue(String text) {
        return text.replace("\\", "\\\\")
                .chars()
                .mapToObj(c -> c < 0x7f ? "" + (char) c : "\\u%04x".formatted(c))
                .collect(Collectors.joining());
    }

    /** Whether it begins with a byte-order mark, which compilers refuse. */
    public static boolean isMarked(Path file) throws IOException {
        return !typed(file).equals(of(file));
    }

    private static long firstBrokenLine(String text) {
        return text.lines().takeWhile(line -> !line.contains("\ufffd")).count() + 1;
    }
}
