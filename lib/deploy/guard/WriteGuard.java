package deploy.guard;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Case;
import kit.TextFile;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.simulated.Simulator;

/**
 * Starts programs so that they cannot change the user's folders (docs/reference/yaml-drivers.md#your-files). These are
 * copied on write where the machine allows an {@link Overlay}, and else read-only. A simulation has its own sandbox.
 */
public final class WriteGuard implements AutoCloseable {
    private static final Pattern BUILD_TOOL =
            Pattern.compile("(^|[\\s/])(cargo|mvnw?|gradlew?|sbt|lein|make|uv|poetry|mix|dotnet)(\\s|$)");
    /** These tools fail if they cannot write there, also when everything is built. */
    private static final List<String> BUILD_OUTPUTS =
            List.of("target", "build", "_build", ".gradle", "bin", "obj", ".venv");

    private static final Pattern CACHE_FOLDER = Pattern.compile("/(__pycache__|node_modules|\\.git)/");
    /** What lets a case read a file: the JDK's file API, another process, a database driver, or further sources. */
    private static final Pattern FILE_ACCESS =
            Pattern.compile("File|\\bPaths?\\b|\\bProcessBuilder\\b|ChildProcess|\\.exec\\(|jdbc:|//SOURCES");

    private final List<Path> projects;
    private final UserFolders folders;
    private final Optional<Overlay> overlay;

    WriteGuard(List<Path> projects, List<Path> own, boolean triesOverlay) {
        this.projects = projects;
        folders = Simulator.isInside() ? new UserFolders(List.of(), List.of()) : UserFolders.of(projects, own);
        overlay = triesOverlay && !folders.roots().isEmpty() ? Overlay.mount(folders) : Optional.empty();
    }

    /** For programs outside a case. */
    public static WriteGuard of(List<Path> projects) {
        return new WriteGuard(projects, List.of(), true);
    }

    /** The guard that the programs of a case share. A disk that was mounted after it needs a new one. */
    public static WriteGuard of(Case c, List<Path> projects, Path dataFolder) {
        synchronized (c) {
            return c.open(WriteGuard.class).reversed().stream()
                    .filter(guard -> guard.projects.containsAll(projects))
                    .filter(guard -> guard.overlay.stream().allMatch(overlay -> overlay.serves(dataFolder)))
                    .findFirst()
                    .orElseGet(() -> open(c, projects));
        }
    }

    private static WriteGuard open(Case c, List<Path> projects) {
        WriteGuard guard = c.closeAtEnd(new WriteGuard(projects, ownFolders(c), true));
        AutoCloseable lastLook = () -> guard.unseenWriteIn(c.header().file())
                .ifPresent(
                        file -> c.untested("the case uses files, and cannot see " + file + ", which a node has changed"
                                + " in its own copy of your folders; keep that file below the node's folder()"));
        c.closeAtEnd(lastLook);
        return guard;
    }

    /** A file that a node has changed in the overlay, if this case could have read the original in its place. */
    Optional<Path> unseenWriteIn(Path caseFile) throws IOException {
        if (overlay.isEmpty()) return Optional.empty();
        return overlay.get().changedFiles().stream()
                .filter(file -> !isGenerated(file))
                .findFirst()
                .filter(_ -> FILE_ACCESS
                        .matcher(Unchecked.orElse("", () -> TextFile.of(caseFile)))
                        .find());
    }

    /** Whether a runtime or a build tool writes this file of its own accord. */
    private boolean isGenerated(Path file) {
        return CACHE_FOLDER.matcher(file.toString()).find() || buildOutputs().anyMatch(file::startsWith);
    }

    private Stream<Path> buildOutputs() {
        return projects.stream().flatMap(project -> BUILD_OUTPUTS.stream().map(project::resolve));
    }

    private static List<Path> ownFolders(Case c) {
        Path cache = c.repository().cache();
        Unchecked.quietly(() -> Files.createDirectories(cache));
        Path cacheOfTools = Path.of(System.getProperty("user.home"), ".cache");
        return List.of(c.workspace().caseFolder(), c.workspace().dataFolder(), cache, cacheOfTools);
    }

    /** Landlock forbids them. */
    public boolean allowsMounts() {
        return overlay.isPresent() || folders.roots().isEmpty();
    }

    /** Changes the command of this program, and returns it. */
    public ProcessBuilder protect(ProcessBuilder program) {
        if (folders.roots().isEmpty()) return program;
        Path directory =
                (program.directory() == null ? Path.of("") : program.directory().toPath()).toAbsolutePath();
        List<String> line = new ArrayList<>(program.command());
        String name = line.getFirst();
        Optional<Path> file = name.contains("/") ? Optional.of(directory.resolve(name)) : OperatingSystem.onPath(name);
        if (file.filter(Files::isExecutable).isEmpty()) return program; // it must fail to start
        if (!Objects.equals(program.environment().get("PATH"), System.getenv("PATH")))
            line.set(0, file.get().toAbsolutePath().toString());
        if (overlay.isPresent()) line.addAll(0, overlay.get().enter(directory));
        else if (Landlock.isAvailable()) {
            line.addAll(0, Landlock.words(folders.roots(), writableFor(line)));
            // Landlock allows no new file in a folder above a protected one
            if (folders.roots().stream().anyMatch(root -> root.startsWith("/tmp")))
                program.environment().putIfAbsent("TMPDIR", "/var/tmp");
        } else program.environment().putIfAbsent("PYTHONDONTWRITEBYTECODE", "1");
        return program.command(line);
    }

    /** Copies the files that programs have written below a folder. Returns false if it was not copied on write. */
    public boolean copyChanges(Path folder, Path target) throws IOException {
        if (overlay.isEmpty()) return false;
        for (Path file : overlay.get().changes(true)) {
            Path view = overlay.get().viewOf(file);
            if (!file.startsWith(folder) || !Files.exists(view, LinkOption.NOFOLLOW_LINKS)) continue;
            Path copy = target.resolve(folder.relativize(file));
            if (Files.isDirectory(view, LinkOption.NOFOLLOW_LINKS)) Files.createDirectories(copy);
            else
                Files.copy(
                        view,
                        copy,
                        LinkOption.NOFOLLOW_LINKS,
                        StandardCopyOption.COPY_ATTRIBUTES,
                        StandardCopyOption.REPLACE_EXISTING);
        }
        return true;
    }

    private List<Path> writableFor(List<String> line) {
        if (line.stream().noneMatch(BUILD_TOOL.asPredicate())) return folders.writable();
        return Stream.concat(folders.writable().stream(), buildOutputs()).toList();
    }

    @Override
    public void close() {
        overlay.ifPresent(Overlay::close);
    }
}
