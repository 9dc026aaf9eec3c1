package compile;

import compile.incremental.BuildError;
import compile.incremental.ScriptSources;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kit.Header;

/** The lines by which a script and its {@code //SOURCES} tell JBang how to build and run it. */
public record Directives(ScriptSources script) {
    /** What only a build by JBang itself heeds. */
    private static final List<String> OF_JBANG =
            List.of("FILES", "PREVIEW", "COMPILE_OPTIONS", "JAVAC_OPTIONS", "MANIFEST", "MODULE");
    /** They change speed and warnings only. */
    private static final Set<String> NEUTRAL_OPTIONS = Set.of(
            "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    public static Directives of(Path script) {
        try {
            return new Directives(
                    new ScriptSources(script, file -> Source.all(List.of(file)).getFirst().text));
        } catch (BuildError e) {
            throw new CompileError(e.getMessage());
        }
    }

    /** The script, and then the files that it names. */
    public List<Path> sources() {
        return List.copyOf(script.texts().keySet());
    }

    /** Those beside the kit. */
    public List<String> libraries() {
        return script.words("DEPS").filter(library -> !Header.isKit(library)).toList();
    }

    /** Those that may change what the script does. */
    public List<String> jvmOptions() {
        Stream<String> preview = script.has("PREVIEW") ? Stream.of("--enable-preview") : Stream.empty();
        return Stream.concat(script.words("RUNTIME_OPTIONS", "JAVA_OPTIONS"), preview)
                .filter(option -> !NEUTRAL_OPTIONS.contains(option))
                .toList();
    }

    boolean needJbangBuild() {
        return OF_JBANG.stream().anyMatch(script::has)
                || libraries().stream().anyMatch(library -> library.endsWith(".java"));
    }
}
