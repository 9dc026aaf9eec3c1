package compile.incremental;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.SimpleJavaFileObject;

/** A snapshot of a Java file, so that a save during a build cannot separate its digest from its classes. */
final class SourceFile extends SimpleJavaFileObject {
    private static final Pattern PACKAGE =
            Pattern.compile("(?:\\s++|//.*+|/\\*(?s:.*?)\\*/)*+package\\s+([^\\s;]+)\\s*;");
    private static final Pattern UNICODE_ESCAPE = Pattern.compile("\\\\u+(\\p{XDigit}{4})");

    /** Relative to the project's folder, and thus the same in every checkout. */
    final String key;

    final String digest;
    private final String text;
    private Set<String> words;

    SourceFile(Path folder, Path file, String text) {
        super(file.toUri(), Kind.SOURCE);
        this.text = text;
        key = folder.relativize(file).toString();
        digest = new Fingerprint().add(text).finish();
    }

    @Override
    public String getCharContent(boolean ignoreEncodingErrors) {
        return text;
    }

    /** The class that the file is named after, such as {@code kit/Case}. Its folder need not match its package. */
    String primaryClass() {
        Matcher declaration = PACKAGE.matcher(text);
        String prefix = declaration.lookingAt() ? declaration.group(1).replace('.', '/') + "/" : "";
        return prefix + Path.of(key).getFileName().toString().replace(Kind.SOURCE.extension, "");
    }

    /** Whether one of the identifiers occurs. A match in a comment or a string only costs a compilation. */
    boolean mentions(Set<String> identifiers) {
        if (words == null) words = wordsOf(text.contains("\\u") ? unescaped() : text);
        return words.stream().anyMatch(identifiers::contains);
    }

    private String unescaped() {
        return UNICODE_ESCAPE
                .matcher(text)
                .replaceAll(code -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 16))));
    }

    private static Set<String> wordsOf(String text) {
        Set<String> found = new HashSet<>();
        var word = new StringBuilder();
        (text + " ").codePoints().forEach(character -> {
            if (Character.isJavaIdentifierPart(character)) {
                if (!Character.isIdentifierIgnorable(character)) word.appendCodePoint(character);
            } else if (!word.isEmpty()) {
                found.add(word.toString());
                word.setLength(0);
            }
        });
        return found;
    }
}
