package runner.inputs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.FileKinds;
import kit.Leftovers;
import kit.cli.CommandText;

/** Go modules, Cargo crates and npm packages: their sources, and how to build their programs. */
final class Projects {
    private static final Set<String> LOCK_FILES = Set.of("go.sum", "Cargo.lock", "package-lock.json");
    private static final Set<String> GENERATED_FOLDERS = Set.of("target", "node_modules", "vendor", "venv", "runs");

    private Projects() {}

    /** The nearest manifest at or above a relative path, among those that exist. */
    static Optional<Path> manifestOf(Path path, Predicate<Path> exists) {
        Stream<Path> folders =
                Stream.concat(Stream.iterate(path, it -> it != null, Path::getParent), Stream.of(Path.of("")));
        return folders.flatMap(folder ->
                        Stream.of("go.mod", "Cargo.toml", "package.json").map(folder::resolve))
                .filter(exists)
                .findFirst();
    }

    /** Code, manifests and lock files, but no configuration, data or build output. */
    static Stream<Path> sources(Path folder) {
        return sources(folder, GENERATED_FOLDERS);
    }

    private static Stream<Path> sources(Path folder, Set<String> skipped) {
        return Leftovers.entries(folder).stream().sorted().flatMap(entry -> {
            String name = entry.getFileName().toString();
            if (name.startsWith(".") || skipped.contains(name)) return Stream.empty();
            if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                boolean isProject = manifestOf(Path.of(""), it -> Files.exists(entry.resolve(it)))
                        .isPresent();
                return sources(entry, isProject ? GENERATED_FOLDERS : Set.of());
            }
            boolean isCode = FileKinds.isCode(entry) && !name.endsWith(".pyc");
            boolean isBuildInput =
                    LOCK_FILES.contains(name) || name.matches("go\\.mod|.*\\.(rs|[chsS]|cc|[ch]pp|proto)");
            return isCode || isBuildInput ? Stream.of(entry) : Stream.empty();
        });
    }

    /** The command that builds a named program, if it needs one. Both paths are relative to the root. */
    static Optional<String> buildCommand(Path manifest, Path program, boolean isBinary, Path root) {
        Path folder = manifest.resolveSibling("");
        Path inside = folder.relativize(program);
        Path mainPackage = Path.of(".", "cmd").resolve(program.getFileName());
        String goPackage =
                Files.isDirectory(root.resolve(folder).resolve(mainPackage)) ? " " + quoted(mainPackage) : "";
        Optional<String> command = switch (manifest.getFileName().toString()) {
            case "go.mod" ->
                Optional.of("go mod tidy && go build -o " + quoted(inside) + goPackage)
                        .filter(_ -> isBinary);
            case "Cargo.toml" ->
                Optional.of(inside.startsWith("target/release") ? "cargo build --release" : "cargo build")
                        .filter(_ -> isBinary);
            default -> Optional.of("npm install");
        };
        return command.map(line -> manifest.getParent() == null ? line : "(cd " + quoted(folder) + " && " + line + ")");
    }

    /** The files below the root that were compiled into a Go binary, which has their paths for its stack traces. */
    static List<Path> goSourcesOf(Path binary, Path root) throws IOException {
        String prefix = new String((root + "/").getBytes(UTF_8), ISO_8859_1);
        return Pattern.compile(Pattern.quote(prefix) + "([^\\x00]{1,255}?\\.go)\\x00")
                .matcher(Files.readString(binary, ISO_8859_1))
                .results()
                .map(match -> Path.of(new String(match.group(1).getBytes(ISO_8859_1), UTF_8)))
                .distinct()
                .toList();
    }

    static String goBuildCommand(Path program, List<Path> sources) {
        return "go build -o " + quoted(program)
                + sources.stream().map(file -> " " + quoted(file)).collect(Collectors.joining());
    }

    private static String quoted(Path path) {
        return CommandText.quoted(path.toString());
    }
}
