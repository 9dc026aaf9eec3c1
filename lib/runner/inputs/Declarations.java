package runner.inputs;

import compile.incremental.ScriptSources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.DriverFiles;
import kit.FileKinds;
import kit.TextFile;
import kit.Unchecked;
import kit.text.ConfigNode;

/**
 * What a case or driver says about files. Comments do not count.
 *
 * @param ownFiles itself, with its {@code //SOURCES} and {@code //FILES}
 * @param mentions the words of its values that could be paths
 * @param patterns those of {@code archive} or {@code //ARCHIVE}
 */
record Declarations(List<Path> ownFiles, List<Mention> mentions, List<String> patterns) {
    private static final Set<String> HARNESS_KEYS = Set.of("client", "model", "invariant");
    private static final int MAX_PATH_LENGTH = 255;
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\"'=,;:()\\[\\]<>|&\\\\]+");

    /** Comments and character literals are matched only so that quotes in them open no string. */
    private static final Pattern JAVA_TOKEN = Pattern.compile(
            "//.*|/\\*(?s:.*?)\\*/|'(?:\\\\.|[^'\\\\])++'|\"\"\"((?s:.*?))\"\"\"|\"((?:[^\"\\\\]++|\\\\.)*+)\"");

    record Mention(String word, boolean underTest) {}

    static Declarations of(Path file) throws IOException {
        return DriverFiles.isYaml(file) ? ofYaml(file) : ofJava(file);
    }

    private static Declarations ofYaml(Path file) throws IOException {
        var found = new Declarations(List.of(file), new ArrayList<>(), new ArrayList<>());
        ConfigNode root = DriverFiles.read(file);
        for (ConfigNode entry : root.members(root.keys()).values()) {
            boolean underTest = !HARNESS_KEYS.contains(entry.key());
            if (entry.key().equals("archive")) values(entry).forEach(found.patterns::add);
            else
                values(entry)
                        .flatMap(Declarations::words)
                        .forEach(word -> found.mentions.add(new Mention(word, underTest)));
        }
        return found;
    }

    private static Stream<String> values(Object node) {
        return switch (((ConfigNode) node).value()) {
            case String text -> Stream.of(text);
            case List<?> entries -> entries.stream().flatMap(Declarations::values);
            case Map<?, ?> members -> members.values().stream().flatMap(Declarations::values);
            case null, default -> Stream.empty();
        };
    }

    /** Java does not show what a string is for, so every program that it names may be the server. */
    private static Declarations ofJava(Path file) {
        var script = new ScriptSources(file, source -> Unchecked.get(() -> TextFile.typed(source)));
        List<Mention> mentions = script.texts().values().stream()
                .flatMap(text -> JAVA_TOKEN.matcher(text).results())
                .flatMap(Declarations::quotedText)
                .flatMap(Declarations::words)
                .map(word -> new Mention(word, !word.matches(".*\\.\\w+") || FileKinds.isCode(Path.of(word))))
                .toList();
        List<Path> own = new ArrayList<>(script.texts().keySet());
        own.addAll(script.resources().values());
        return new Declarations(own, mentions, script.words("ARCHIVE").toList());
    }

    /** A path with spaces is a whole value, or quoted within one. */
    private static Stream<String> words(String value) {
        String text = value.replaceAll("(?m)(^|\\s)#.*", " ").replace("{here}", ".");
        Stream<String> quoted = QUOTED.matcher(text).results().flatMap(Declarations::quotedText);
        return Stream.of(Stream.of(text), quoted, SEPARATORS.splitAsStream(text))
                .flatMap(words -> words)
                .filter(word -> !word.isBlank() && word.length() <= MAX_PATH_LENGTH)
                .filter(word -> word.chars().noneMatch(Character::isISOControl));
    }

    private static Stream<String> quotedText(MatchResult match) {
        return Stream.ofNullable(match.group(1) != null ? match.group(1) : match.group(2));
    }
}
