package deploy;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.FileKinds;
import kit.HuntOptions;
import kit.Leftovers;
import kit.Unchecked;

/** The links and copies in a {@link WorkingFolder}. */
public final class BorrowedFiles {
    /** The simulator's control service, whose verbs take a {@link Request}. */
    public static final String SERVICE = "borrowed";

    /** Its reply has a line for each path that is left out. */
    public static final String ADD = "add";

    static final String REMOVE = "remove";

    private static final int MAX_COPIED_ENTRIES = 100;
    private static final long MAX_COPIED_BYTES = 1 << 20;

    private final Path root;
    private final Path parent;
    private final String words;
    private final List<Path> borrowed = new ArrayList<>();
    private final List<Path> leftOut = new ArrayList<>();
    private final Map<Path, Path> originals = new HashMap<>();

    /**
     * A folder that is to be made.
     *
     * @param folders their entries are borrowed, and the siblings of the first one
     * @param words the node's commands and variables
     */
    public record Request(Path path, List<Path> folders, String words) {}

    /** Makes the folder. This JVM reaches the paths of the request below the given root. */
    public BorrowedFiles(Request request, Path root) throws IOException {
        this.root = root;
        words = request.words;
        Path path = belowRoot(request.path);
        parent = path.getParent();
        borrowed.add(Files.createDirectory(path));
        for (Path sibling : Leftovers.entries(
                belowRoot(request.folders.getFirst().resolve("..").normalize()))) {
            Path link = parent.resolve(sibling.getFileName());
            if (!link.equals(path)) borrowed.add(Files.createSymbolicLink(link, asSeen(sibling)));
        }
        for (Path folder : request.folders) include(belowRoot(folder), path);
    }

    private Path belowRoot(Path path) {
        return root.resolve(root.getRoot().relativize(path.toAbsolutePath()));
    }

    /** The path as the node sees it. */
    private Path asSeen(Path path) {
        return root.getRoot().resolve(root.relativize(path));
    }

    /** Adds those entries whose names are still free. */
    private void include(Path from, Path to) throws IOException {
        for (Path entry : Leftovers.entries(from)) {
            // a hunt creates it between two runs, which must find the same working directory
            if (entry.endsWith(HuntOptions.CORPUS)) continue;
            Path own = to.resolve(entry.getFileName());
            if (Files.isDirectory(own, NOFOLLOW_LINKS)) {
                if (isCopied(entry)) fill(entry, own);
            } else if (!Files.exists(own, NOFOLLOW_LINKS)) add(entry, own);
        }
    }

    private void add(Path entry, Path own) throws IOException {
        boolean isDatabase = Files.isRegularFile(entry) && FileKinds.isDatabase(entry);
        if (isDatabase && !words.contains(entry.getFileName().toString())) leftOut.add(asSeen(entry));
        else if (!isDatabase && !isCopied(entry)) borrowed.add(Files.createSymbolicLink(own, asSeen(entry)));
        else if (Files.isDirectory(entry)) {
            borrowed.add(Files.createDirectory(own));
            fill(entry, own);
        } else {
            Unchecked.quietly(() -> borrowed.add(Files.copy(entry, own))); // it may be gone by now
            originals.put(asSeen(own), asSeen(entry));
        }
    }

    /** The data folder of an earlier run stays empty, since a part of a database is worse than none. */
    private void fill(Path folder, Path own) throws IOException {
        boolean isData = hasDatabase(folder)
                && Leftovers.below(folder).stream()
                        .noneMatch(file -> words.contains(folder.getFileName() + "/" + file));
        if (isData) leftOut.add(asSeen(folder));
        else include(folder, own);
    }

    private static boolean hasDatabase(Path folder) {
        return Leftovers.tree(folder).anyMatch(FileKinds::isDatabase);
    }

    /** Hidden files may hold credentials, so a hidden entry is linked unless it is a data folder. */
    private boolean isCopied(Path entry) {
        return isSmall(entry) && (!entry.getFileName().toString().startsWith(".") || hasDatabase(entry));
    }

    /** Whether it is a small file or folder without code. */
    private boolean isSmall(Path entry) {
        // Casebook's own files
        if (entry.endsWith("runs") || parent.startsWith(entry)) return false;
        if (Files.isRegularFile(entry, NOFOLLOW_LINKS))
            return !FileKinds.isCode(entry) && entry.toFile().length() <= MAX_COPIED_BYTES;
        List<Path> found = new ArrayList<>(List.of(entry));
        for (int i = 0; i < found.size() && found.size() <= MAX_COPIED_ENTRIES; i++) {
            if (Files.isDirectory(found.get(i), NOFOLLOW_LINKS)) found.addAll(Leftovers.entries(found.get(i)));
            else if (FileKinds.isCode(found.get(i))) return false;
        }
        return Files.isDirectory(entry, NOFOLLOW_LINKS) && found.size() <= MAX_COPIED_ENTRIES;
    }

    /** The databases, which seem to be from an earlier run. */
    public List<Path> leftOut() {
        return leftOut;
    }

    /** The original of each copy. */
    public Map<Path, Path> originals() {
        return originals;
    }

    public void remove() {
        for (Path entry : borrowed.reversed()) Unchecked.quietly(() -> Files.delete(entry));
        borrowed.clear();
    }
}
