package docs;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The sentences of a document in Markdown, as a reader counts them: code in a sentence is one word, and examples are none. */
final class Prose {
    private static final Pattern APART = Pattern.compile("(?s)```.*?```|<!--.*?-->");
    private static final Pattern ITEM = Pattern.compile("\\s*([*-]|\\d+\\.) .*");
    private static final Pattern END = Pattern.compile("(?<=[.!?])[)\"*]*\\s+|(?<=:)\\s+(?=[A-Z])");
    /** Where a link leads, said apart from it. */
    private static final Pattern LINK = Pattern.compile("\\[[^\\]]+]: https?://\\S+");

    private final List<String> blocks = new ArrayList<>();
    private final StringBuilder block = new StringBuilder();

    static List<String> sentences(String document) {
        var prose = new Prose();
        APART.matcher(document).replaceAll("\n\n").lines().forEach(prose::add);
        prose.endBlock();
        return prose.blocks.stream().flatMap(END::splitAsStream).toList();
    }

    static long words(String sentence) {
        return Stream.of(sentence.replaceAll("`[^`]*`", "code")
                        .replaceAll("]\\([^)]*\\)", "]")
                        .split("\\s+"))
                .filter(w -> w.matches(".*\\w.*"))
                .count();
    }

    private void add(String line) {
        if (LINK.matcher(line).matches()) return;
        boolean example = line.startsWith("    ") && !ITEM.matcher(block).matches();
        if (line.isBlank()
                || line.startsWith("#")
                || line.startsWith("|")
                || example
                || ITEM.matcher(line).matches()) endBlock();
        if (line.startsWith("|")) blocks.addAll(List.of(line.substring(1).split(" \\| ")));
        else if (!line.startsWith("#") && !example) block.append(line.strip()).append(' ');
    }

    private void endBlock() {
        if (!block.toString().isBlank()) blocks.add(block.toString().strip());
        block.setLength(0);
    }
}
