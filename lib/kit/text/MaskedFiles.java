package kit.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kit.text.SecretIndex.Scope;

/**
 * Writes the files that users may share. The name of a file decides how it is masked, so that it can be read again.
 * Bytes are treated as Latin-1, so that all others stay.
 */
public final class MaskedFiles {
    /** The fields of documents that hold messages. All others are identifiers. */
    private static final Set<String> PROSE = Set.of(
            "title",
            "step",
            "reason",
            "notes",
            "asked",
            "expected",
            "got",
            "log",
            "counterexample",
            "symptom",
            "text",
            "witness",
            "undone");
    /** The fields of histories that hold no data. */
    private static final Set<String> VOCABULARY = Set.of("type", "f", "do", "outcome", "client", "node");

    private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\\\n]++|\\\\.)*+)(\"\\s*:|\"|)");

    private MaskedFiles() {}

    /** Creates or replaces a file. A last line without its end is written when the stream is closed. */
    public static OutputStream open(Path file) throws IOException {
        return new MaskingStream(new FileOutputStream(file.toFile()), maskFor(file));
    }

    public static void write(Path file, String text) throws IOException {
        Files.write(file, masked(file, text.getBytes(UTF_8)));
    }

    public static void write(Path file, List<String> lines) throws IOException {
        write(file, lines.stream().map(line -> line + "\n").collect(Collectors.joining()));
    }

    /** The content as it may be written to this file. */
    public static byte[] masked(Path file, byte[] content) {
        return maskFor(file).apply(new String(content, ISO_8859_1)).getBytes(ISO_8859_1);
    }

    /** For a console: each write is masked by itself, so that a prompt shows at once. */
    public static OutputStream console(OutputStream out) {
        return new MaskingStream(out, Secrets::mask) {
            @Override
            public synchronized void write(byte[] bytes, int from, int length) throws IOException {
                super.write(bytes, from, length);
                drain();
            }
        };
    }

    static UnaryOperator<String> maskFor(Path file) {
        String name = file.getFileName().toString();
        if (name.endsWith(".jsonl") || name.endsWith(".edn"))
            return text -> maskStrings(text, field -> !VOCABULARY.contains(field));
        if (name.endsWith(".json")) return text -> maskStrings(text, PROSE::contains);
        return name.endsWith(".java") ? Secrets::maskIdentifier : Secrets::mask;
    }

    /** Numbers and punctuation stay. So does a value that merely looks like a password, lest two become equal. */
    private static String maskStrings(String text, Predicate<String> holdsText) {
        SecretIndex index = Secrets.index();
        if (index.find(text, Scope.TEXT).isEmpty()) return text;
        var masked = new StringBuilder();
        Matcher string = STRING.matcher(text);
        String field = "";
        while (string.find()) {
            boolean isName = string.group(2).endsWith(":");
            if (isName) field = string.group(1);
            Scope scope = !isName && holdsText.test(field) ? Scope.TEXT : Scope.IDENTIFIERS;
            String content = maskEscaped(string.group(1), index, scope);
            string.appendReplacement(masked, Matcher.quoteReplacement("\"" + content + string.group(2)));
        }
        return string.appendTail(masked).toString();
    }

    /** An escape that a secret begins or ends in is removed whole. */
    private static String maskEscaped(String content, SecretIndex index, Scope scope) {
        var masked = new StringBuilder();
        int at = 0;
        for (SecretIndex.Span span : index.find(content, scope)) {
            for (int next = afterCharacter(content, at); next <= span.start(); next = afterCharacter(content, at)) {
                masked.append(content, at, next);
                at = next;
            }
            masked.append(Secrets.MASK);
            while (at < span.end()) at = afterCharacter(content, at);
        }
        return masked.append(content.substring(Math.min(at, content.length()))).toString();
    }

    private static int afterCharacter(String escaped, int index) {
        if (escaped.startsWith("\\u", index)) return index + 6;
        return escaped.startsWith("\\", index) ? index + 2 : index + 1;
    }
}
