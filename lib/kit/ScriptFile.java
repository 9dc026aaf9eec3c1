package kit;

import compile.incremental.Builder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The file of the script that this JVM runs, which a JBang script cannot see by itself. {@code ./jbang} tells it by a property. Any other JBang calls
 * {@link #postBuild} when it has compiled a script that uses the kit, as {@code META-INF/jbang-integration.list} asks for, and packs the answer beside it.
 */
public final class ScriptFile {
    public static final String PROPERTY = "casebook.script";
    /** A property with the checkout whose {@code ./jbang} has started the script. */
    public static final String CHECKOUT = "casebook.checkout";

    private static final String KEPT = Builder.SCRIPT_LOCATION;
    private static final String SOURCE = "META-INF/casebook-source";

    private ScriptFile() {}

    /** Called by JBang, in its own JVM, before there is a class path of the kit, and before it packs the classes. */
    public static Map<String, Object> postBuild(
            Path classes, Path pom, List<?> repositories, List<?> libraries, List<String> comments, boolean isNative)
            throws IOException {
        AssertStatements.enableIn(classes);
        String script = System.getProperty("jbang.source");
        byte[] source = Files.readAllBytes(Path.of(script));
        return Map.of("files", Map.of(KEPT, script.getBytes(StandardCharsets.UTF_8), SOURCE, source));
    }

    /** The text from which JBang has built the running script. */
    static Optional<String> builtSource() {
        return resource(SOURCE);
    }

    /** The script's file, if that still has this text. JBang also reuses a jar that it built in another checkout. */
    static Optional<Path> withSource(String source, Repository repository) {
        return packed(KEPT).stream()
                .flatMap(built -> Stream.of(repository.cases().resolve(built.getFileName()), built))
                .filter(file -> TextFile.orEmpty(file).equals(source))
                .findFirst();
    }

    /** Empty for what is no script, or one that has moved since. */
    public static Optional<Path> find() {
        String told = System.getProperty(PROPERTY);
        return (told == null ? packed(KEPT) : Optional.of(Path.of(told))).filter(Files::isRegularFile);
    }

    /** The kit that the script's {@code //DEPS} names by a path; for a moved copy, that of {@code ./jbang}. */
    static Optional<Path> kit() {
        Optional<Path> script = find();
        if (script.isEmpty()) return Optional.empty();
        return TextFile.orEmpty(script.get())
                .lines()
                .filter(line -> line.startsWith("//DEPS "))
                .flatMap(line -> Stream.of(line.split("[\\s,;]+")))
                .filter(word -> word.endsWith(".java") && Header.isKit(word))
                .findFirst()
                .map(word -> script.get().resolveSibling(word).normalize())
                .map(kit -> Files.exists(kit) ? kit : Path.of(System.getProperty(CHECKOUT, kit.toString())));
    }

    /** Explains a missing script if JBang reused the jar that it built at another path; otherwise empty. */
    static String staleJarHint() {
        return packed(KEPT)
                .filter(built -> !Files.isRegularFile(built))
                .map(built -> "; JBang reused the jar that it built for " + built
                        + ", which no longer exists: any edit of the case rebuilds the jar")
                .orElse("");
    }

    /** A path that somebody packed into a jar. */
    static Optional<Path> packed(String name) {
        return resource(name).map(text -> Path.of(text.strip()));
    }

    private static Optional<String> resource(String name) {
        return Unchecked.get(() -> {
            try (InputStream in = ScriptFile.class.getClassLoader().getResourceAsStream(name)) {
                return Optional.ofNullable(in == null ? null : new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        });
    }
}
