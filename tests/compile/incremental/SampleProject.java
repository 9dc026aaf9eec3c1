package compile.incremental;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import kit.Leftovers;
import kit.Repository;
import kit.os.ClassPath;

/** Sources in a temporary folder, with a cache of their own. Plain javac is the oracle for their builds. */
final class SampleProject {
    static final String HEADER = "//SOURCES */**.java\n";
    /** Stands in for JBang: the dependency NAME is the file NAME.jar beside this program. */
    private static final String RESOLVER = """
        #!/bin/sh
        echo asked >>"$0.log"
        printf own.jar
        sed -n "/java$/d; s|^//DEPS \\(.*\\)|:${0%/*}/\\1.jar|p" "$3" | tr -d '\\n'
        """;

    final Path root;
    final Path lib;
    final Path script;
    final Path cache;
    final List<String> progress = new ArrayList<>();
    private final Path jbang;

    SampleProject(Path root) throws IOException {
        this(root, Files.writeString(root.resolve("jbang"), RESOLVER));
        write("Casebook.java", HEADER);
    }

    SampleProject(Path root, Path jbang) {
        this.root = root;
        this.jbang = jbang;
        lib = root.resolve("lib");
        script = lib.resolve("Casebook.java");
        cache = root.resolve("cache");
    }

    Path write(String name, String text) throws IOException {
        Path file = lib.resolve(name).normalize();
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** Writes each {@code "NAME: CODE"} into its package, by default {@code p}. Without code, deletes the file. */
    void save(String... classes) throws IOException {
        for (String one : classes) {
            String[] parts = one.split(":", 2);
            String name = parts[0].contains("/") ? parts[0] : "p/" + parts[0];
            if (parts[1].isEmpty()) Files.delete(lib.resolve(name + ".java"));
            else write(name + ".java", "package " + Path.of(name).getParent() + ";" + parts[1]);
        }
    }

    /** Writes a dependency with the constant {@code library.Library.VERSION}. */
    void library(String name, int version) throws IOException {
        Path source = Files.writeString(
                root.resolve("Library.java"),
                "package library; public interface Library { int VERSION = " + version + "; }");
        byte[] compiled = javac(List.of(source), List.of()).orElseThrow().get("library/Library");
        BuildCache.publish(
                root.resolve(name + ".jar"), Jars.pack(Map.of("library/Library.class", compiled), Optional.empty()));
    }

    Build build() throws IOException {
        return build(script);
    }

    Build build(Path file) throws IOException {
        progress.clear();
        return new Builder(jbang, cache, progress::add).build(file);
    }

    /** Asserts that a build gives javac's classes, or fails if javac does. Returns whether the sources compile. */
    boolean assertAgreesWithJavac(String reason) throws IOException {
        List<Path> sources = Leftovers.tree(lib).filter(Repository::isSource).toList();
        var expected = javac(sources, new JbangResolver(jbang, cache).libraries(Project.read(script), List.of()));
        if (expected.isEmpty()) assertThrows(BuildError.class, this::build, reason);
        else assertSameClasses(reason, Jars.classes(List.of(build().jar())), expected.get());
        return expected.isPresent();
    }

    static void assertSameClasses(String reason, Map<String, byte[]> actual, Map<String, byte[]> expected) {
        List<String> differing = Stream.concat(actual.keySet().stream(), expected.keySet().stream())
                .distinct()
                .filter(name -> !Arrays.equals(actual.get(name), expected.get(name)))
                .toList();
        assertThat(reason + ": classes that differ from a clean build", differing, is(empty()));
    }

    /** Empty if the sources do not compile. */
    Optional<Map<String, byte[]>> javac(List<Path> sources, List<Path> libraries) throws IOException {
        Path output = Files.createTempDirectory(root, "classes");
        List<String> arguments = new ArrayList<>(List.of("-g", "-parameters", "-proc:none", "-XDignore.symbol.file"));
        arguments.addAll(List.of("-d", output.toString(), "-cp", ClassPath.of(output, libraries)));
        sources.forEach(source -> arguments.add(source.toString()));
        var silent = new PrintWriter(Writer.nullWriter());
        int exitCode =
                ToolProvider.findFirst("javac").orElseThrow().run(silent, silent, arguments.toArray(String[]::new));
        Map<String, byte[]> classes = new HashMap<>();
        for (String file : Leftovers.below(output)) {
            classes.put(file.replace(Jars.CLASS, ""), Files.readAllBytes(output.resolve(file)));
        }
        Leftovers.deleteTree(output);
        return exitCode == 0 ? Optional.of(classes) : Optional.empty();
    }

    /** The text of a resource in a current build. */
    Optional<String> resource(String name) throws IOException {
        try (var zip = new ZipFile(build().jar().toFile())) {
            var entry = zip.getEntry(name);
            return entry == null ? Optional.empty() : Optional.of(new String(Jars.read(zip, entry)));
        }
    }
}
