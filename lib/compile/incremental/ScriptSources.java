package compile.incremental;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JBang script and its {@code //SOURCES}, each read once, with the directives in all of them. */
public final class ScriptSources {
    private static final Pattern LINE = Pattern.compile("//([A-Z_]+)\\b\\h*(.*?)(\\h// .*)?");
    private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']|\"[^\"]*\"|'[^']*')+");

    /** An argument of a directive. A path in it is relative to the folder. */
    record Argument(Path folder, String word) {}

    private final Function<Path, String> reader;
    private final Map<Path, String> texts = new LinkedHashMap<>();
    private final Map<String, List<Argument>> arguments = new HashMap<>();

    /** @throws BuildError if a named source does not exist */
    public ScriptSources(Path script, Function<Path, String> reader) {
        this.reader = reader;
        read(script.toAbsolutePath().normalize());
    }

    private void read(Path file) {
        if (texts.containsKey(file)) return;
        String text = reader.apply(file);
        texts.put(file, text);
        text.lines()
                .filter(line -> line.startsWith("//"))
                .map(LINE::matcher)
                .filter(Matcher::matches)
                .forEach(line -> add(file.getParent(), line.group(1), line.group(2)));
    }

    private void add(Path folder, String directive, String rest) {
        List<Argument> found = WORD.matcher(rest)
                .results()
                .map(word -> new Argument(folder, word.group().replaceAll("\"([^\"]*)\"|'([^']*)'", "$1$2")))
                .toList();
        arguments.computeIfAbsent(directive, _ -> new ArrayList<>()).addAll(found);
        if (!directive.equals("SOURCES")) return;
        for (Argument argument : found) {
            new FilePattern(folder, argument.word()).files(directive).forEach(this::read);
        }
    }

    /** The script comes first. */
    public Map<Path, String> texts() {
        return Collections.unmodifiableMap(texts);
    }

    public boolean has(String directive) {
        return arguments.containsKey(directive);
    }

    public Stream<String> words(String... directives) {
        return Stream.of(directives).flatMap(name -> arguments(name).stream()).map(Argument::word);
    }

    List<Argument> arguments(String directive) {
        return arguments.getOrDefault(directive, List.of());
    }

    /** The files of {@code //FILES [TARGET=]SOURCE}, by their names in the jar. */
    public Map<String, Path> resources() {
        Map<String, Path> resources = new TreeMap<>();
        for (Argument argument : arguments("FILES")) {
            String[] parts = argument.word().split("=", 2);
            var pattern = new FilePattern(argument.folder(), parts[parts.length - 1]);
            if (!pattern.isGlob() && Files.isDirectory(pattern.base())) pattern = new FilePattern(pattern.base(), "**");
            for (Path file : pattern.files("FILES")) {
                Path name = parts.length == 1 ? argument.folder().relativize(file) : mounted(parts[0], pattern, file);
                resources.put(name.normalize().toString().replace(File.separatorChar, '/'), file);
            }
        }
        return resources;
    }

    private static Path mounted(String target, FilePattern pattern, Path file) {
        if (pattern.isGlob()) return Path.of(target).resolve(pattern.base().relativize(file));
        return target.endsWith("/") ? Path.of(target).resolve(file.getFileName()) : Path.of(target);
    }
}
