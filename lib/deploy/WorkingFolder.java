package deploy;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import kit.FileKinds;
import kit.HuntOptions;
import kit.Leftovers;
import kit.Unchecked;

/**
 * A node's own stand-in for the folder in which Casebook was started. Relative paths find the same programs and
 * configuration there, but what the node writes reaches neither other nodes nor the user's folder. Programs and
 * large things are linked, small files are copied, and databases are left out.
 *
 * <p>It is not the node's data folder, which must be empty at first, and in which faults damage files.
 */
final class WorkingFolder {
    private static final int MAX_COPIED_ENTRIES = 100;
    private static final long MAX_COPIED_BYTES = 1 << 20;

    /** Build tools that need their project in its real place. {@link ProjectCommand} adapts some plain commands. */
    private static final Pattern BUILD_TOOL = Pattern.compile(
            "(^(\\S*/)?|\\s(\\./)?)(mvnw?|gradlew?|sbt|lein|bazel|make|docker(-compose)?|podman|uv|poetry|pipenv"
                    + "|bundle|mix|dotnet|go(?= -C| run -C))\\s|\\s(go|cargo) run\\s");

    private final Path original;
    private final Path parent;
    private final Path path;
    private final String words;
    private final Consumer<Path> onLeftOut;
    private final List<Path> borrowed = new ArrayList<>();

    /** Makes it below an empty folder, which stands in for the parent of the original. */
    WorkingFolder(Path parent, Launch launch, Consumer<Path> onLeftOut) {
        this.parent = parent;
        this.onLeftOut = onLeftOut;
        words = words(launch);
        original = launch.visibleFolders().getFirst();
        path = parent.resolve(Objects.toString(original.getFileName(), "root"));
        Unchecked.run("cannot make " + path, () -> {
            borrowed.add(Files.createDirectory(path));
            for (Path sibling : Leftovers.entries(original.resolve("..").normalize())) {
                Path link = parent.resolve(sibling.getFileName());
                if (!link.equals(path)) borrowed.add(Files.createSymbolicLink(link, sibling));
            }
            for (Path folder : launch.visibleFolders()) include(folder, path);
        });
    }

    /** Whether this node can run in a stand-in. */
    static boolean suits(Launch launch) {
        return !BUILD_TOOL.matcher(words(launch)).find() && !words(launch).contains("../..");
    }

    private static String words(Launch launch) {
        return String.join(" ", launch.firstCommand()) + "," + String.join(" ", launch.restartCommand())
                + launch.environment().values();
    }

    Path path() {
        return path;
    }

    /** Points a build tool at the real project. */
    List<String> adapt(List<String> command) {
        return new ProjectCommand(original, path).adapt(command).orElse(command);
    }

    /** Adds those entries whose names are still free. */
    private void include(Path from, Path to) throws IOException {
        for (Path entry : Leftovers.entries(from)) {
            Path own = to.resolve(entry.getFileName());
            if (Files.isDirectory(own, NOFOLLOW_LINKS)) {
                if (isSmall(entry)) fill(entry, own);
            } else if (!Files.exists(own, NOFOLLOW_LINKS)) add(entry, own);
        }
    }

    private void add(Path entry, Path own) throws IOException {
        boolean isDatabase = Files.isRegularFile(entry) && FileKinds.isDatabase(entry);
        if (isDatabase && !words.contains(entry.getFileName().toString())) onLeftOut.accept(entry);
        else if (!isDatabase && !isSmall(entry)) borrowed.add(Files.createSymbolicLink(own, entry));
        else if (Files.isDirectory(entry)) {
            borrowed.add(Files.createDirectory(own));
            fill(entry, own);
        } else Unchecked.quietly(() -> borrowed.add(Files.copy(entry, own))); // it may be gone by now
    }

    /** The data folder of an earlier run stays empty, since a part of a database is worse than none. */
    private void fill(Path folder, Path own) throws IOException {
        boolean isData = Leftovers.tree(folder).anyMatch(FileKinds::isDatabase)
                && Leftovers.below(folder).stream()
                        .noneMatch(file -> words.contains(folder.getFileName() + "/" + file));
        if (isData) onLeftOut.accept(folder);
        else include(folder, own);
    }

    /** Whether it is a small file or folder without code. Hidden ones may hold credentials, and are never copied. */
    private boolean isSmall(Path entry) {
        if (entry.getFileName().toString().startsWith(".")) return false;
        // Casebook's own files
        if (entry.endsWith("runs") || entry.endsWith(HuntOptions.CORPUS) || parent.startsWith(entry)) return false;
        if (Files.isRegularFile(entry, NOFOLLOW_LINKS))
            return !FileKinds.isCode(entry) && entry.toFile().length() <= MAX_COPIED_BYTES;
        List<Path> found = new ArrayList<>(List.of(entry));
        for (int i = 0; i < found.size() && found.size() <= MAX_COPIED_ENTRIES; i++) {
            if (Files.isDirectory(found.get(i), NOFOLLOW_LINKS)) found.addAll(Leftovers.entries(found.get(i)));
            else if (FileKinds.isCode(found.get(i))) return false;
        }
        return Files.isDirectory(entry, NOFOLLOW_LINKS) && found.size() <= MAX_COPIED_ENTRIES;
    }

    /** Leaves only the files that the node created, so that the user's own are not kept with the results. */
    void removeBorrowed() {
        for (Path entry : borrowed.reversed()) Unchecked.quietly(() -> Files.delete(entry));
        borrowed.clear();
        Unchecked.quietly(() -> Files.delete(parent));
    }
}
