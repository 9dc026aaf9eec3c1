package compile;

import cluster.FileGuard;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Digests;
import kit.Header;
import kit.Repository;
import kit.ResultFile;
import kit.TextFile;
import kit.Unchecked;

/** The JBang of a checkout, which fetches the libraries that a file names. Each question costs seconds. */
public record Jbang(Repository repository) {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    /** Jars of a file that this JVM lacks. @param deps what follows {@code //DEPS} in this file */
    public List<Path> extraJars(Path file, List<String> deps) throws IOException {
        return jars(file, deps).stream().filter(Predicate.not(paths(CLASS_PATH)::contains)).toList();
    }

    /** With those that the kit has, too: another host lacks the kit. Remembered in {@code .cache/classpath/}. */
    public List<Path> jars(Path file, List<String> deps) throws IOException {
        List<String> extra = deps.stream().filter(d -> !Header.isKit(d)).sorted().toList();
        if (extra.isEmpty()) return List.of();
        String key = Digests.sha256((CLASS_PATH + extra).getBytes(StandardCharsets.UTF_8)).substring(0, 16);
        Path remembered = repository.cache().resolve("classpath").resolve(key);
        if (Files.exists(remembered)) {
            List<Path> jars = TextFile.lines(remembered).stream().map(Path::of).toList();
            if (jars.stream().allMatch(Files::exists)) return jars;
        }
        String said = Unchecked.orThrow(() -> ask(List.of("info", "classpath"), file),
            e -> new CompileError("the //DEPS do not resolve: " + e.getMessage()));
        List<Path> jars = paths(said).stream().filter(p -> p.toString().endsWith(".jar") && Files.exists(p)).toList();
        String lines = String.join("\n", jars.stream().map(Path::toString).toList());
        ResultFile.replace(remembered, lines.getBytes(StandardCharsets.UTF_8));
        return jars;
    }

    public static List<Path> paths(String classPath) {
        return Stream.of(classPath.split(File.pathSeparator)).map(Path::of).toList();
    }

    /** Returns what it printed. One at a time: it cannot read its cache while another JBang writes there. */
    public String ask(List<String> words, Path file) throws IOException {
        Path folder = Files.createDirectories(repository.cache().resolve("classpath"));
        Path out = folder.resolve("jbang.out"), log = folder.resolve("jbang.log");
        var line = Stream.of(List.of(repository.jbang().toString()), words, List.of(file.toString()));
        var jbang = ChildProcess.of(line.flatMap(List::stream).toList()).directory(repository.root().toFile());
        try (var _ = FileGuard.hold(folder.resolve("lock"), LIMIT, "fetches libraries")) {
            Case.prepares("fetching the libraries of " + file.getFileName());
            if (BoundedRun.of(jbang.redirectOutput(out.toFile()).redirectError(log.toFile()), LIMIT).orElse(-1) == 0)
                return TextFile.of(out).strip();
            throw new IOException("jbang " + String.join(" ", words) + " failed: " + TextFile.of(log).strip());
        }
    }
}
