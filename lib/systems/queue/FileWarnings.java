package systems.queue;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kit.TextFile;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** Finds the warnings of brokers about their own files. They often explain a loss, and a ledger row can name them. */
final class FileWarnings {
    private static final Pattern WARNING = Pattern.compile("(?i)\\b(warn|warning|wrn|error|err)\\b.*");
    private static final int TAIL_BYTES = 1 << 20;
    private static final int MAX_LINES = 3;
    private static final int MAX_LINE_CHARS = 200;

    private FileWarnings() {}

    /** Each counterexample gets the warnings, because a ledger judges each on its own. */
    static List<String> appendTo(List<String> counterexamples, List<Path> logs, Path dataFolder) {
        if (counterexamples.isEmpty()) return counterexamples;
        String warnings = in(logs, dataFolder);
        return counterexamples.stream().map(text -> text + warnings).toList();
    }

    /** Returns the lines to append, with paths relative to the data folder. */
    private static String in(List<Path> logs, Path dataFolder) {
        String prefix = dataFolder + "/";
        return logs.stream()
                .flatMap(log -> TextFile.tail(log, TAIL_BYTES).stream())
                .filter(line -> line.contains(prefix))
                .map(line -> WARNING.matcher(TextFile.plain(line).replace(prefix, "")))
                .filter(Matcher::find)
                .map(warning ->
                        "\n  A node logged: " + StringUtils.abbreviate(Secrets.mask(warning.group()), MAX_LINE_CHARS))
                .distinct()
                .limit(MAX_LINES)
                .collect(Collectors.joining());
    }
}
