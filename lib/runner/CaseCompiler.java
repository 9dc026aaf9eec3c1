package runner;

import compile.CompileError;
import compile.Javac;
import compile.Jbang;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Digests;
import kit.Header;
import kit.Leftovers;
import kit.Lifeline;
import kit.Repository;
import kit.Unchecked;

/**
 * Compiles cases inside this JVM, against its own class path unless another is given. What is unchanged is taken from
 * {@code .cache/cases/<hash of file, class path and JDK>/}. Not for several threads at once.
 */
final class CaseCompiler {
    private static final int KEPT = 500;
    private final Path cache;
    private final Jbang jbang;
    private final String classPath;
    private final Javac javac = new Javac();

    CaseCompiler(Repository repository) { this(repository, System.getProperty("java.class.path")); }

    /** @param classPath one that holds the kit */
    CaseCompiler(Repository repository, String classPath) {
        this.classPath = classPath;
        cache = repository.cache().resolve("cases");
        jbang = new Jbang(repository);
    }

    /** Folders and jars to load the case from, beyond this JVM's own class path. */
    List<Path> compile(Header header) {
        return Unchecked.orThrow(() -> {
            List<Path> jars = jbang.extraJars(header.file(), header.deps());
            return Stream.concat(Stream.of(classes(header.file(), jars)), jars.stream()).toList();
        }, e -> new CompileError("cannot compile " + header.file().getFileName() + ": " + e.getMessage()));
    }

    /** Compiles cases in their order on one thread, ahead of the workers. */
    Map<CaseFile, Future<List<Path>>> ahead(List<CaseFile> files) {
        var thread = Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("builds").factory());
        Map<CaseFile, Future<List<Path>>> built = files.stream()
            .collect(Collectors.toMap(f -> f, f -> thread.submit(() -> compile(f.header().orElseThrow()))));
        thread.shutdown();
        return built;
    }

    /** The folder with the classes of this one file. @param jars that it needs beside the class path */
    Path classes(Path file, List<Path> jars) throws IOException {
        while (true) {
            Path folder = folder(file, jars);
            if (Files.isDirectory(folder)) {
                folder.toFile().setLastModified(System.currentTimeMillis());
                return folder;
            }
            if (!canKeep()) return compiled(file, jars, Lifeline.get().newFolder("casebook-classes-"));
            build(file, jars, folder);
        }
    }

    /** Compiles it for nothing: the second time takes a third of the first. */
    void rehearse(Path file) throws IOException {
        if (!canKeep()) return;
        Path folder = Files.createTempDirectory(cache, ".building-");
        Unchecked.orElse(folder, CompileError.class, () -> compiled(file, List.of(), folder)); // a command reports it
        Leftovers.deleteTree(folder);
    }

    private Path folder(Path file, List<Path> jars) throws IOException {
        String all = Digests.sha256(Files.readAllBytes(file)) + classPath + jars + Runtime.version();
        return cache.resolve(file.getFileName().toString().replaceFirst("\\.java$", "") + "-" + Digests.sha256(all.getBytes(StandardCharsets.UTF_8)).substring(0, 16));
    }

    /** Not in a checkout that belongs to somebody else. */
    private boolean canKeep() {
        cache.toFile().mkdirs();
        return Files.isWritable(cache);
    }

    /** Built aside and moved, so that a run beside this one sees all of it or nothing; thrown away if the file was saved meanwhile. */
    private void build(Path file, List<Path> jars, Path folder) throws IOException {
        Path aside = Files.createTempDirectory(cache, ".building-");
        try {
            compiled(file, jars, aside);
            if (folder(file, jars).equals(folder)) Files.move(aside, folder, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            if (!Files.isDirectory(folder)) throw e; // else the other run was faster
        } finally {
            Leftovers.deleteTree(aside);
        }
        prune();
    }

    private synchronized Path compiled(Path file, List<Path> jars, Path into) {
        javac.compile(List.of(file), classPath + jars.stream().map(j -> File.pathSeparator + j).collect(Collectors.joining()), into);
        return into;
    }

    /** Every edit leaves a folder; the longest unused go. */
    private void prune() {
        List<Path> all = Leftovers.entries(cache);
        if (all.size() <= KEPT) return;
        all.stream().sorted(Comparator.comparingLong(f -> -f.toFile().lastModified()))
            .skip(KEPT).forEach(Leftovers::deleteTree);
    }
}
