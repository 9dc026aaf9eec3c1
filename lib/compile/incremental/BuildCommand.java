package compile.incremental;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The process that {@code ./jbang} starts, with the arguments {@code JBANG CACHE SCRIPT [DEPENDENT]}. It builds the
 * script and prints its class path. The dependent is a script or an alias that JBang is about to build against it.
 */
final class BuildCommand {
    private static final int DOES_NOT_COMPILE = 1;
    private static final int SETUP_ERROR = 3;

    private BuildCommand() {}

    static void main(String[] args) {
        Path jbang = Path.of(args[0]);
        Path cache = Path.of(args[1]);
        Path script = Path.of(args[2]);
        var builder = new Builder(jbang, cache, line -> System.err.println("jbang: " + line));
        try {
            Build build = builder.build(script);
            if (args.length > 3) {
                List<Path> classPath = classPathOf(args[3], new JbangResolver(jbang, cache));
                // JBang names its jar after the sources that it read, which an edit meanwhile would have changed.
                if (builder.build(script).jar().equals(build.jar())) supply(build.jar(), classPath);
            }
            System.out.println(
                    build.classPath().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        } catch (BuildError e) {
            System.err.println("jbang: cannot build " + script + ":\n" + e.getMessage());
            System.exit(DOES_NOT_COMPILE);
        } catch (IOException | UncheckedIOException e) {
            System.err.println("jbang: cannot build " + script + " in " + cache + ": " + e);
            System.exit(SETUP_ERROR);
        }
    }

    private static List<Path> classPathOf(String dependent, JbangResolver resolver) throws IOException {
        try {
            return resolver.classPath(dependent);
        } catch (BuildError e) {
            return List.of(); // it may resolve with the options of the user's command; if not, JBang says why
        }
    }

    /** Puts the jar where JBang would build it, and removes a dependent's jar that was compiled against another. */
    private static void supply(Path jar, List<Path> classPath) throws IOException {
        Optional<Path> expected = classPath.stream()
                .filter(entry -> entry.endsWith(jar.getFileName()))
                .findFirst();
        if (expected.isEmpty()) return;
        if (!Files.exists(expected.get()) || Files.mismatch(jar, expected.get()) >= 0)
            BuildCache.publish(expected.get(), Files.readAllBytes(jar));
        Path dependent = classPath.getFirst();
        if (dependent.equals(expected.get())) return;
        Path stamp = dependent.resolveSibling("compiled-against");
        if (Files.exists(stamp) && BuildCache.read(stamp).equals(jar.toString())) return;
        Files.deleteIfExists(dependent);
        BuildCache.publish(stamp, jar.toString().getBytes(StandardCharsets.UTF_8));
    }
}
