package systems.queue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kit.TextFile;
import kit.Unchecked;
import kit.text.Secrets;
import org.apache.commons.lang3.StringUtils;

/** Finds the warnings of brokers about their own files. They often explain a loss, and a ledger row can name them. */
final class FileWarnings {
    private static final Pattern WARNING = Pattern.compile("(?i)\\b(warn|warning|wrn|error|err)\\b.*");
    /** Numbers, UUIDs and numbered folders, such as a node's. Digits that end a message code are not among them. */
    private static final Pattern NUMBER = Pattern.compile("\\b\\p{Alpha}+\\d+/|\\b\\p{XDigit}+\\b");

    private static final int MAX_LINES = 10;
    private static final int MAX_LINE_CHARS = 200;

    private FileWarnings() {}

    /** Each counterexample gets the warnings, because a ledger judges each on its own. */
    static List<String> appendTo(List<String> counterexamples, List<Path> logs, Path dataFolder) {
        if (counterexamples.isEmpty()) return counterexamples;
        String warnings = in(logs, dataFolder);
        return counterexamples.stream().map(text -> text + warnings).toList();
    }

    /** Returns the lines to append: one of each kind, so that a warning about many files hides no other. */
    private static String in(List<Path> logs, Path dataFolder) {
        Map<String, String> byKind = new LinkedHashMap<>();
        for (Path log : logs)
            for (String warning : Unchecked.orElse(List.<String>of(), () -> read(log, dataFolder + "/")))
                byKind.putIfAbsent(NUMBER.matcher(warning).replaceAll("#"), warning);
        return byKind.values().stream()
                .limit(MAX_LINES)
                .map(warning -> "\n  A node logged: " + StringUtils.abbreviate(Secrets.mask(warning), MAX_LINE_CHARS))
                .collect(Collectors.joining());
    }

    /** Returns the warnings that name a path with the prefix, without that prefix. A log need not be valid UTF-8. */
    private static List<String> read(Path log, String prefix) throws IOException {
        try (var reader =
                new BufferedReader(new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
            return reader.lines()
                    .filter(line -> line.contains(prefix))
                    .map(line -> WARNING.matcher(TextFile.plain(line).replace(prefix, "")))
                    .filter(Matcher::find)
                    .map(Matcher::group)
                    .distinct()
                    .toList();
        }
    }
}
