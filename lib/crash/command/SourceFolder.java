package crash.command;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import disk.Disk;
import disk.FileOp;
import disk.Image;
import disk.Rules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Leftovers;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import org.apache.commons.lang3.function.FailableSupplier;

/** The user's folder, which is only read. */
public final class SourceFolder {
    private static final int MAX_FILES = 20_000;
    private static final int MAX_MIB = 256;
    /** The heap holds the folder twice while a recording is compared with it. */
    private static final long MAX_MIB_IN_HEAP = (Runtime.getRuntime().maxMemory() / 3) >> 20;

    private static final String NAME_CHARACTER = "[\\p{L}\\w.+@~-]";

    private final Path path;
    private final Pattern spellings;

    public SourceFolder(Path given) {
        if (!Files.isDirectory(given)) throw new UsageError(given + " is not a folder");
        path = resolved(given);
        Path ofShell = Path.of(System.getenv().getOrDefault("PWD", "")).resolve(given);
        String names = Stream.of(path, given, ofShell)
                .map(name -> name.toAbsolutePath().normalize())
                .filter(name -> resolved(name).equals(path))
                .map(name -> Pattern.quote(name.toString()))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .collect(Collectors.joining("|"));
        spellings = Pattern.compile("(?<!" + NAME_CHARACTER + ")(?:" + names + ")(?!" + NAME_CHARACTER + ")");
    }

    /** Its absolute path, without symbolic links. */
    public Path path() {
        return path;
    }

    /** Whether a file, which need not exist, is in this folder. */
    public boolean contains(Path file) {
        return resolved(file).startsWith(path);
    }

    /** Refuses a folder that would contain its own copies. */
    public void requireRoomOutside() {
        Path temporary = temporaryFolder();
        if (contains(temporary))
            throw new UsageError(path + " contains the temporary folder " + temporary + "; choose a smaller folder");
    }

    /** The real path of the folder that holds the copies. */
    static Path temporaryFolder() {
        return resolved(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** The real path, as far as it exists. */
    static Path resolved(Path file) {
        Path absolute = file.toAbsolutePath();
        if (Files.exists(absolute)) return Unchecked.get(absolute::toRealPath);
        return resolved(absolute.getParent()).resolve(absolute.getFileName()).normalize();
    }

    /** Refuses a folder beyond the limits before any content is read. */
    Image read() {
        return read(List.of(path), path.toString(), "choose a smaller folder", () -> Image.read(path));
    }

    /** Adds the copy of a link's target. The limits hold for the folder together with all copied targets. */
    Image readTarget(Image image, Links.Link link, Map<Path, String> copies) {
        return read(
                Stream.concat(Stream.of(path), copies.keySet().stream()).toList(),
                "the folder with the target of its link " + link.name(),
                "link to a smaller folder, or let the program really change it with --allow "
                        + CommandText.quoted(link.target().toString()),
                () -> image.withCopy(copies.get(link.target()), link.target()));
    }

    private static Image read(
            List<Path> trees, String name, String remedy, FailableSupplier<Image, IOException> reader) {
        try {
            Optional<String> limit = exceededLimit(trees);
            if (limit.isEmpty()) return reader.get();
            throw new UsageError(
                    name + " has more than " + limit.get() + ", and each crash state needs a copy of it; " + remedy);
        } catch (IOException | UncheckedIOException e) {
            throw new UsageError("cannot copy " + name + ": " + (e.getCause() == null ? e : e.getCause()));
        }
    }

    private static Optional<String> exceededLimit(List<Path> trees) throws IOException {
        long bytes = 0;
        int count = 0;
        for (Path root : trees) {
            if (!Files.exists(root)) continue;
            try (Stream<Path> tree = Files.walk(root)) {
                for (Iterator<Path> files = tree.iterator(); files.hasNext(); count++) {
                    Path file = files.next();
                    if (Files.isRegularFile(file, NOFOLLOW_LINKS)) bytes += Files.size(file);
                    if (count > MAX_FILES) return Optional.of(MAX_FILES + " files");
                    if (bytes > (long) MAX_MIB << 20) return Optional.of(MAX_MIB + " MiB");
                    if (bytes > MAX_MIB_IN_HEAP << 20)
                        return Optional.of(MAX_MIB_IN_HEAP + " MiB, a third of the JVM's heap (-Xmx)");
                }
            }
        }
        return Optional.empty();
    }

    /** The modification time of each entry. */
    Map<Path, FileTime> times() {
        FileTime gone = FileTime.fromMillis(0);
        return Leftovers.tree(path)
                .collect(Collectors.toMap(
                        file -> file,
                        file -> Unchecked.orElse(gone, () -> Files.getLastModifiedTime(file, NOFOLLOW_LINKS))));
    }

    /** The image without this file or folder, if it is inside. */
    Image without(Image image, Path file) {
        String name = path.relativize(resolved(file.getParent()).resolve(file.getFileName()))
                .toString();
        if (name.isEmpty() || image.find(name).isEmpty()) return image;
        return Disk.of(image, Rules.EXT4).apply(new FileOp.Unlink(name)).visible();
    }

    /** Replaces this folder's absolute path in an argument or variable. */
    String redirect(String text, Path copy) {
        return spellings.matcher(text).replaceAll(Matcher.quoteReplacement(copy.toString()));
    }
}
