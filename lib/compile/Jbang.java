package compile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Digests;
import kit.Header;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;
import kit.UnresolvedLibraries;
import kit.os.ClassPath;
import kit.os.OuterCommands;
import kit.text.ResultFile;

/** The JBang of a checkout, which fetches the libraries that a file names. Each question costs seconds. */
public record Jbang(Repository repository) {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    /** The jars of the {@code //DEPS} of a file, also those that the kit has. Kept in {@code .cache/classpath/}. */
    public List<Path> jars(Path file, List<String> deps) throws IOException {
        List<String> extra =
                deps.stream().filter(d -> !Header.isKit(d)).sorted().toList();
        if (extra.isEmpty()) return List.of();
        boolean namesFiles = extra.stream().anyMatch(it -> !it.contains(":"));
        String key = Digests.sha256OfText(ClassPath.OWN + extra + (namesFiles ? file.getParent() : ""))
                .substring(0, 16);
        Path remembered = repository.cache().resolve("classpath").resolve(key);
        List<Path> known = Files.exists(remembered) ? ClassPath.paths(TextFile.of(remembered)) : List.of();
        if (!known.isEmpty() && known.stream().allMatch(Files::exists)) return known;
        String said = Unchecked.orThrow(
                () -> ask(List.of("info", "classpath"), file),
                e -> new CompileError("the //DEPS do not resolve: " + e.getMessage(), new UnresolvedLibraries(e)));
        var jars = ClassPath.paths(said).stream()
                .filter(p -> ("" + p).endsWith(".jar") && Files.exists(p) && !isBuildOf(file, p))
                .toList();
        ResultFile.replace(remembered, ClassPath.of(jars).getBytes(StandardCharsets.UTF_8));
        return jars;
    }

    private static boolean isBuildOf(Path script, Path jar) {
        return jar.toAbsolutePath().getParent().getFileName().toString().startsWith(script.getFileName() + ".");
    }

    /** Lets JBang build a script. Returns its jar, and then its libraries. */
    List<Path> build(Path file) throws IOException {
        ask(List.of("build"), file);
        return ClassPath.paths(ask(List.of("info", "classpath"), file));
    }

    /** Returns what it printed. One at a time: it cannot read its cache while another JBang writes there. */
    public String ask(List<String> words, Path file) throws IOException {
        Path folder = Files.createDirectories(repository.cache().resolve("classpath"));
        Path out = folder.resolve("jbang.out"), log = folder.resolve("jbang.log");
        var line = Stream.of(List.of(repository.jbang().toString()), words, List.of(file.toString()));
        var jbang = ChildProcess.of(line.flatMap(List::stream).toList())
                .directory(repository.root().toFile());
        try (var _ = FileGuard.hold(folder.resolve("lock"), LIMIT, "fetches libraries")) {
            Case.prepares("fetching the libraries of " + file.getFileName());
            if (OuterCommands.run(jbang.redirectOutput(out.toFile()).redirectError(log.toFile()), LIMIT)
                            .orElse(-1)
                    == 0) return TextFile.of(out).strip();
            throw new IOException("jbang " + String.join(" ", words) + " failed: "
                    + TextFile.of(log).strip());
        }
    }
}
