package compile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import kit.Digests;
import kit.Header;
import kit.Leftovers;
import kit.Repository;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.ClassPath;

/**
 * Compiles cases, scripts and drivers inside this JVM, against a class path that holds the kit. What is unchanged is
 * taken from {@code .cache/cases/<hash of texts, class path and JDK>/}.
 */
public record CaseCompiler(Repository repository, String classPath) {
    private static final int KEPT = 500;

    public CaseCompiler(Repository repository) {
        this(repository, ClassPath.OWN);
    }

    /** Folders and jars to load the case from, beyond this JVM's own class path. */
    public List<Path> compile(Header header) {
        return Unchecked.orThrow(
                () -> {
                    List<Path> jars = new Jbang(repository).jars(header.file(), header.deps());
                    return compile(
                            List.of(header.file()),
                            jars.stream()
                                    .filter(j -> !classPath.contains("" + j))
                                    .toList());
                },
                e -> new CompileError("cannot compile " + header.file().getFileName() + ": " + e.getMessage()));
    }

    /** The folder with the classes of these files, and after it the jars that they need beside the class path. */
    public List<Path> compile(List<Path> files, List<Path> jars) throws IOException {
        List<Source> sources = Source.all(files);
        String path = ClassPath.of(classPath, jars);
        String all = sources.stream().map(source -> source.text).toList() + path + Runtime.version();
        Path folder = cache().resolve(files.getFirst().getFileName().toString().replaceFirst("\\.java$", "") + "-"
                + Digests.sha256(all.getBytes(StandardCharsets.UTF_8)).substring(0, 16));
        if (Files.isDirectory(folder)) folder.toFile().setLastModified(System.currentTimeMillis());
        else if (cache().toFile().mkdirs() || Files.isWritable(cache())) build(sources, path, folder);
        else folder = Javac.SHARED.compile(sources, path, Lifeline.get().newFolder("casebook-classes-"));
        return Stream.concat(Stream.of(folder), jars.stream()).toList();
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
            Files.move(Javac.SHARED.compile(sources, path, aside), folder, StandardCopyOption.ATOMIC_MOVE);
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
