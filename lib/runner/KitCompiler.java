package runner;

import compile.CompileError;
import compile.Javac;
import compile.Source;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Repository;
import kit.TestedSystems;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.ClassPath;

/**
 * Compiles edits of lib/ inside this JVM, for a watch, into folders that go before the kit's jar: the edited files
 * alone while other classes see no difference, else all. Not for several threads at once.
 */
final class KitCompiler {
    private final Path lib;
    /** Edited files that are not compiled yet, as one of them has a mistake. */
    private final Set<Path> pending = new TreeSet<>();
    private String classPath = ClassPath.OWN;

    KitCompiler(Path lib) { this.lib = lib; }

    /** The class path of cases and workers, with the kit as it is now. */
    String classPath() { return classPath; }

    /** Compiles these and what failed before. Returns whether cases must be compiled anew, too. */
    boolean compile(Set<Path> edited) {
        pending.addAll(edited);
        boolean deleted = !pending.stream().allMatch(Files::exists);
        Path few = deleted ? null : compiled(Javac.SHARED, pending, classPath);
        boolean alike = !deleted && declarations(few, few.toString()).equals(declarations(few, classPath));
        Path fresh = alike ? few : compiled(Javac.SHARED, sources(), deleted ? withoutKit() : ClassPath.OWN);
        classPath = ClassPath.of(fresh, alike ? classPath : ClassPath.OWN);
        pending.clear();
        return !alike;
    }

    /** Lets the compiler run hot, which takes some seconds; beside {@link #compile}, in a compiler of its own. */
    void warmUp() {
        if (Files.exists(lib)) // the first edit reports a mistake
            Unchecked.orElse(lib, CompileError.class, () -> compiled(new Javac(), sources(), ClassPath.OWN));
    }

    private static Path compiled(Javac by, Collection<Path> sources, String classPath) {
        return by.compile(Source.all(sources), classPath, Lifeline.get().newFolder("casebook-watch-"));
    }

    /** The members and constants that other files see of the classes in a folder, as a class path has them. */
    private static String declarations(Path classes, String classPath) {
        var names = Leftovers.below(classes).stream().map(file -> file.replaceFirst("\\.class$", ""));
        String[] line = Stream.concat(Stream.of("-constants", "-cp", classPath), names).toArray(String[]::new);
        var text = new StringWriter();
        ToolProvider.findFirst("javap").orElseThrow().run(new PrintWriter(text), new PrintWriter(text), line);
        return text.toString();
    }

    private List<Path> sources() {
        return Leftovers.below(lib).stream().map(lib::resolve).filter(Repository::isSource).toList();
    }

    /** The libraries alone: a deleted class would still be found in the kit's jar. */
    private String withoutKit() {
        Path kit = TestedSystems.kit();
        return ClassPath.of(ClassPath.paths(ClassPath.OWN).stream().filter(p -> !p.equals(kit)).toList());
    }
}
