package compile.incremental;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The inputs of one jar, as the JBang directives of its script describe them. */
record Project(Path script, ScriptSources directives, List<SourceFile> sources) {
    /** JBang compiles with the first two. */
    private static final List<String> OPTIONS = List.of("-g", "-parameters", "-proc:none");

    static Project read(Path file) {
        Path script = file.toAbsolutePath().normalize();
        var directives = new ScriptSources(script, Project::text);
        List<SourceFile> sources = directives.texts().entrySet().stream()
                .map(entry -> new SourceFile(script.getParent(), entry.getKey(), entry.getValue()))
                .toList();
        return new Project(script, directives, sources);
    }

    private static String text(Path file) {
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(Files.readAllBytes(file)))
                    .toString();
            // javac, and thus a stock JBang, would reject it as an "illegal character"
            if (text.startsWith("\ufeff")) throw new BuildError(file + " has a byte-order mark: save it without one");
            return text;
        } catch (CharacterCodingException e) {
            throw new BuildError(file + " is not valid UTF-8: save the file as UTF-8");
        } catch (IOException e) {
            throw new BuildError("cannot read " + file + ": " + e);
        }
    }

    String jarName() {
        return script.getFileName().toString().replaceFirst("\\.java$", ".jar");
    }

    Optional<String> mainClass() {
        return directives.words("MAIN").findFirst();
    }

    List<String> compilerOptions() {
        Stream<String> own = directives.words("JAVAC_OPTIONS", "COMPILE_OPTIONS");
        return Stream.concat(OPTIONS.stream(), own.filter(option -> !option.startsWith("-J")))
                .toList();
    }

    /** The scripts among its {@code //DEPS}, such as the kit for the tests. */
    List<Path> upstreamScripts() {
        return directives.arguments("DEPS").stream()
                .filter(argument -> argument.word().endsWith(".java"))
                .map(argument -> argument.folder().resolve(argument.word()).normalize())
                .distinct()
                .toList();
    }
}
