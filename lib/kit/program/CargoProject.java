package kit.program;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Leftovers;
import kit.SetupError;
import kit.TextFile;
import kit.Unchecked;
import kit.UsageError;
import kit.cleanup.Lifeline;
import kit.cli.CommandText;

/** A folder whose programs are in {@code target/release}. */
public record CargoProject(Path folder) {
    private static final String MANIFEST = "Cargo.toml";
    private static final String RELEASE = "target/release";
    /** As in {@code crates/NAME/Cargo.toml}. */
    private static final int MEMBER_DEPTH = 2;

    /** These folders and the Cargo projects above them, the nearest first. */
    static List<CargoProject> around(Collection<Path> folders) {
        return folders.stream()
                .flatMap(start -> Stream.iterate(start, Objects::nonNull, Path::getParent)
                        .filter(folder -> folder.equals(start) || Files.exists(folder.resolve(MANIFEST))))
                .distinct()
                .map(CargoProject::new)
                .toList();
    }

    Path program(String name) {
        return folder.resolve(RELEASE).resolve(name);
    }

    /** Whether its members build into its own {@code target}. */
    boolean isWorkspace() {
        return text(folder.resolve(MANIFEST)).contains("[workspace]");
    }

    /** The manifest of the package, or of the member, that has a program of this name. */
    Optional<Path> manifestOf(String name) {
        if (!Files.exists(folder.resolve(MANIFEST))) return Optional.empty();
        Pattern naming = Pattern.compile("(?m)^\\s*name\\s*=\\s*[\"']" + Pattern.quote(name) + "[\"']");
        return packages(folder, MEMBER_DEPTH)
                .filter(member -> Files.exists(member.resolve("src/bin/" + name + ".rs"))
                        || (naming.matcher(text(member.resolve(MANIFEST))).find() && hasProgram(member)))
                .map(member -> member.resolve(MANIFEST))
                .findFirst();
    }

    private static boolean hasProgram(Path member) {
        return Files.exists(member.resolve("src/main.rs"))
                || text(member.resolve(MANIFEST)).contains("[[bin]]");
    }

    private static Stream<Path> packages(Path folder, int depth) {
        Stream<Path> below = depth == 0
                ? Stream.empty()
                : Leftovers.entries(folder).stream()
                        .filter(entry -> Files.isDirectory(entry) && !entry.endsWith("target"))
                        .sorted()
                        .flatMap(entry -> packages(entry, depth - 1));
        return Stream.concat(Stream.of(folder).filter(it -> Files.exists(it.resolve(MANIFEST))), below);
    }

    private static String text(Path file) {
        return Unchecked.orElse("", () -> TextFile.of(file));
    }

    /** Builds {@code TREE/target/release/NAME} in TREE. Cargo's messages go to standard error. */
    public static void build(Path program) {
        Path file = program.toAbsolutePath().normalize();
        var project = new CargoProject(file.resolve("../../..").normalize());
        if (!file.getParent().endsWith(RELEASE) || !Files.exists(project.folder.resolve(MANIFEST)))
            throw new UsageError(
                    "--build-if-missing: " + file + " is not TREE/target/release/NAME with a Cargo.toml in TREE");
        System.err.println("Building " + CommandText.path(file) + " with cargo.");
        int exitCode = Unchecked.get(
                "cannot run cargo in " + project.folder,
                () -> project.cargoBuild(file.getFileName().toString()));
        if (exitCode != 0) throw new SetupError("cargo build in " + project.folder + " exited with " + exitCode);
    }

    /** The target folder is named, since the user's settings may send builds elsewhere. */
    private int cargoBuild(String name) throws IOException, InterruptedException {
        String manifest = manifestOf(name).orElse(folder.resolve(MANIFEST)).toString();
        String target = folder.resolve("target").toString();
        ProcessBuilder line = ChildProcess.of(
                "cargo", "build", "--release", "--bin", name, "--manifest-path", manifest, "--target-dir", target);
        Process cargo = Lifeline.get().start(line.directory(folder.toFile()).redirectErrorStream(true));
        cargo.getInputStream().transferTo(System.err);
        return cargo.waitFor();
    }
}
