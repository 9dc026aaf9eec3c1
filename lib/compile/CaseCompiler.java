package compile;

import compile.incremental.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kit.AssertStatements;
import kit.Digests;
import kit.Header;
import kit.Leftovers;
import kit.Repository;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.ClassPath;

/**
 * Compiles cases, scripts and drivers inside this JVM, against a class path that holds the kit. What is unchanged is
 * taken from {@code .cache/cases/<hash of texts, jars, JDK and user>/}.
 */
public record CaseCompiler(Repository repository, String classPath) {
    private static final int KEPT = 500;

    public CaseCompiler(Repository repository) {
        this(repository, ClassPath.OWN);
    }

    public CaseBuild build(Header header) {
        return Unchecked.orThrow(
                () -> build(header.file()),
                e -> new CompileError("cannot compile " + header.file().getFileName() + ": " + e.getMessage()));
    }

    private CaseBuild build(Path file) throws IOException {
        var directives = Directives.of(file);
        var jbang = new Jbang(repository);
        if (directives.needJbangBuild()) {
            List<Path> built = jbang.build(file);
            return new CaseBuild(
                    built.getFirst(), beyondKit(built.subList(1, built.size())), directives.jvmOptions(), false);
        }
        List<Path> libraries = beyondKit(jbang.jars(file, directives.libraries()));
        Path classes = new CaseCompiler(repository, ClassPath.of(libraries, classPath))
                .compile(directives.sources(), List.of())
                .getFirst();
        boolean plain = libraries.isEmpty() && directives.jvmOptions().isEmpty();
        return new CaseBuild(
                classes,
                libraries,
                directives.jvmOptions(),
                plain && SharedJvm.objection(classes).isEmpty());
    }

    /** An installed kit may be another build than the one that runs. */
    private List<Path> beyondKit(List<Path> jars) {
        return jars.stream()
                .filter(jar -> !classPath.contains("" + jar)
                        && !jar.getFileName().toString().matches("(?i)casebook(-\\d.*)?\\.jar"))
                .toList();
    }

    /** The folder with the classes of these files, and after it the jars that they need beside the class path. */
    public List<Path> compile(List<Path> files, List<Path> jars) throws IOException {
        List<Source> sources = Source.all(files);
        String path = ClassPath.of(classPath, jars);
        String all = sources.stream().map(source -> source.text).toList()
                + Runtime.version().toString()
                + System.getProperty("user.name")
                + ClassPath.paths(path).stream().map(CaseCompiler::identity).toList();
        Path folder = cache().resolve(files.getFirst().getFileName().toString().replaceFirst("\\.java$", "") + "-"
                + Digests.sha256OfText(all).substring(0, 16));
        if (Files.isDirectory(folder)) folder.toFile().setLastModified(System.currentTimeMillis());
        else if (cache().toFile().mkdirs() || Files.isWritable(cache())) build(sources, path, folder);
        else folder = compileInto(sources, path, Lifeline.get().newFolder("casebook-classes-"));
        return Stream.concat(Stream.of(folder), jars.stream()).toList();
    }

    private static Path compileInto(List<Source> sources, String path, Path folder) throws IOException {
        return AssertStatements.enableIn(Javac.SHARED.compile(sources, path, folder));
    }

    /** Changes whenever code that uses this entry of the class path must be recompiled. */
    private static String identity(Path entry) {
        if (!Files.isRegularFile(entry)) return entry.toString();
        return Build.apiOf(entry).orElseGet(() -> entry + " " + entry.toFile().lastModified());
    }

    /** Compiles it for nothing, so that the compiler is hot for an edit. The next command reports a mistake. */
    public void rehearse(Path file) throws IOException {
        Path folder = Files.createTempDirectory(cache(), ".building-");
        Unchecked.orElse(
                folder,
                RuntimeException.class,
                () -> Javac.SHARED.compile(Source.all(List.of(file)), classPath, folder));
        Leftovers.deleteTree(folder);
    }

    private Path cache() {
        return repository.cache().resolve("cases");
    }

    /** Built aside and moved, so that a run beside this one sees all of it or nothing. The longest unused go. */
    private void build(List<Source> sources, String path, Path folder) throws IOException {
        Path aside = Files.createTempDirectory(cache(), ".building-");
        try {
            Files.move(compileInto(sources, path, aside), folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!Files.isDirectory(folder)) throw e; // else the other run was faster
        } finally {
            Leftovers.deleteTree(aside);
        }
        List<Path> all = Leftovers.entries(cache());
        if (all.size() > KEPT)
            all.stream()
                    .sorted(Comparator.comparingLong(f -> -f.toFile().lastModified()))
                    .skip(KEPT * 9 / 10)
                    .forEach(Leftovers::deleteTree);
    }
}
