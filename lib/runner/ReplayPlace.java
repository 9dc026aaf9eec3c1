package runner;

import hunt.finding.ReplayFlags;
import hunt.finding.SavedFinding;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Repository;
import kit.SetupError;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;

/**
 * The folder in which a finding is replayed, if the current one lacks its case, driver or binary.
 *
 * @param finding its absolute path
 */
record ReplayPlace(Path folder, Path finding) {
    private static final Duration BUILD_LIMIT = Duration.ofMinutes(30);

    /**
     * The nearest folder above the finding that has these files, or else a copy of its archive.
     *
     * @param arguments the hunting case, and the flags that the user has not replaced
     */
    static Optional<ReplayPlace> of(Path finding, ReplayFlags arguments, Optional<Path> archive, PrintStream err) {
        List<Path> needed = arguments.relativeFiles();
        if (needed.stream().allMatch(Files::exists)) return Optional.empty();
        Path real = Unchecked.get(finding::toRealPath);
        return Stream.iterate(real, Objects::nonNull, Path::getParent)
                .filter(folder -> needed.stream().map(folder::resolve).allMatch(Files::exists))
                .findFirst()
                .map(folder -> new ReplayPlace(folder, real))
                .or(() -> archive.filter(Files::isRegularFile).map(zip -> unpack(zip, err)));
    }

    /** Unpacks an archive and builds its programs. The folder will hold results, so it is not pruned. */
    static ReplayPlace unpack(Path archive, PrintStream err) {
        try (var zip = FileSystems.newFileSystem(archive, Map.of("enablePosixFileAttributes", true))) {
            if (!Files.exists(zip.getPath("finding.json"))) throw new IOException("it has no finding.json");
            Path folder = Files.createTempDirectory(
                    Files.createDirectories(Repository.find().runs()), "unpacked-");
            for (Path entry : Leftovers.tree(zip.getPath("/")).skip(1).toList()) {
                Path copy = Files.copy(entry, Path.of(folder.toString(), entry.toString()));
                boolean isProgram = Files.getPosixFilePermissions(entry).contains(PosixFilePermission.OWNER_EXECUTE);
                if (isProgram) Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            var place = new ReplayPlace(folder, folder.resolve("finding.json"));
            if (Files.exists(folder.resolve(SavedFinding.BUILD_SCRIPT))) place.build(err);
            return place;
        } catch (IOException e) {
            throw new UsageError(CommandText.path(archive) + " is not the archive of a finding: " + e.getMessage());
        }
    }

    private void build(PrintStream err) {
        ProcessBuilder shell = ChildProcess.of(List.of("sh", "-ex", SavedFinding.BUILD_SCRIPT));
        if (runHere(shell, BUILD_LIMIT, err, err) != 0)
            throw new SetupError("cannot build the programs of the archive in " + CommandText.path(folder));
    }

    /** Runs the command there, and returns its exit code. Results go to the current folder if that one is read-only. */
    int replay(String command, List<String> options, PrintStream out, PrintStream err) {
        Repository repository = Repository.find();
        err.println("Replaying in " + folder);
        List<String> words = new ArrayList<>(List.of(command, finding.toString()));
        words.addAll(options);
        ProcessBuilder runner = RunnerProcess.casebook(repository, words);
        boolean isOwn =
                Stream.of(folder, folder.resolve("runs")).filter(Files::exists).allMatch(Files::isWritable);
        runner.environment().put("CASEBOOK_HOME", repository.root().toString());
        runner.environment().put("CASEBOOK_FOLDER", (isOwn ? folder : repository.folder()).toString());
        return runHere(runner, ChronoUnit.YEARS.getDuration(), out, err);
    }

    private int runHere(ProcessBuilder command, Duration limit, PrintStream out, PrintStream err) {
        return RunnerProcess.readLines(command.directory(folder.toFile()), limit, err, line -> {
            out.println(line);
            return true;
        });
    }
}
