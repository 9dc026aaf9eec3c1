package kit.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kit.Digests;
import kit.Leftovers;
import kit.Options;
import kit.Unchecked;
import kit.cleanup.RunFolders;

/**
 * Lets a run test one build throughout, while its user saves and rebuilds. The run's folder has a copy of each program
 * that Cargo has built, and a link to the first build of each script. Other programs may need the files beside them,
 * so they stay where they are, and a change of one is an error.
 */
public final class PinnedBuilds implements AutoCloseable {
    private static final String FOLDER = ".builds";

    private final Path folder;
    private final Map<Path, Long> unpinned = new HashMap<>();

    /** For the runner, at the start of a run. */
    public PinnedBuilds(Path run, Collection<Path> programs) {
        folder = run.resolve(FOLDER);
        Unchecked.run("cannot write " + folder, () -> {
            Files.createDirectories(folder);
            for (Path program : programs)
                if (Files.isRegularFile(program) && !program.toString().endsWith(".java") && !copies(program))
                    unpinned.put(program, program.toFile().lastModified());
        });
    }

    private boolean copies(Path program) throws IOException {
        if (!program.toAbsolutePath().resolve("../..").normalize().endsWith("target") || isScript(program))
            return false;
        Path copy = placeOf(program, folder);
        Files.createDirectories(copy.getParent());
        Files.copy(program, copy, StandardCopyOption.REPLACE_EXISTING);
        for (Path sibling : Leftovers.entries(program.toAbsolutePath().getParent())) { // such as its libraries
            Unchecked.quietly(() -> Files.createSymbolicLink(copy.resolveSibling(sibling.getFileName()), sibling));
        }
        return Files.isExecutable(copy); // the disk may be mounted noexec
    }

    private static boolean isScript(Path program) throws IOException {
        try (var in = Files.newInputStream(program)) {
            return in.read() == '#';
        }
    }

    private static Path placeOf(Path file, Path folder) {
        String path = file.toAbsolutePath().normalize().toString();
        return folder.resolve(Digests.sha256OfText(path).substring(0, 8)).resolve(file.getFileName());
    }

    /** A sentence about a program that is no longer the one with which the run began. */
    public Optional<String> change() {
        return unpinned.keySet().stream()
                .filter(program -> program.toFile().lastModified() != unpinned.get(program))
                .findFirst()
                .map(program ->
                        program + " has changed since the run began, and a run tests one build: start it again");
    }

    @Override
    public void close() {
        Leftovers.deleteTree(folder);
    }

    private static Optional<Path> placeOf(Path file, Options options) {
        return options.runFolder()
                .flatMap(RunFolders::runOf)
                .map(run -> run.resolve(FOLDER))
                .filter(Files::isDirectory)
                .map(folder -> placeOf(file, folder));
    }

    /** For a case: the file to start in place of this program. */
    public static Path program(Path file, Options options) {
        return placeOf(file, options).filter(Files::isExecutable).orElse(file);
    }

    /** For a case: the build of this script that the run has used first. */
    public static Path script(Path file, Options options, Supplier<Path> build) {
        Optional<Path> link = placeOf(file, options);
        if (link.isEmpty()) return build.get();
        if (!Files.exists(link.get())) {
            Path built = build.get();
            try {
                Files.createDirectories(link.get().getParent());
                Files.createSymbolicLink(link.get(), built);
            } catch (IOException e) {
                if (!Files.exists(link.get())) return built; // else another case was faster
            }
        }
        return Unchecked.get(link.get()::toRealPath);
    }
}
