package crash.command;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import disk.Disk;
import disk.FileOp;
import disk.Image;
import disk.Inode;
import disk.Rules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import kit.Leftovers;
import kit.Unchecked;

/**
 * The symbolic links that leave the folder. A target is copied into the folder only once a program tries to change it,
 * so the links to tools and large trees stay as they are. No program may run during such a change.
 */
final class Links {
    /** Holds each copied target under its absolute path. */
    private static final String COPIES = ".casebook-links";

    private static final int FOLDER_PERMISSIONS = 0b111_101_101;
    private static final int MAX_CHAIN = 40;
    /** The entries of all targets that are searched for further links. */
    private static final int MAX_SEARCHED = 20_000;

    /** A link of the image, and the real path at the end of its chain. */
    record Link(String name, Path target) {}

    private final SourceFolder folder;
    private final Map<Path, String> copied = new HashMap<>();
    /** The real paths that the image's links lead to, directly or through links in their targets. */
    private final Map<Path, Link> reachable = new LinkedHashMap<>();

    private Image image;

    Links(SourceFolder folder, Image image) {
        this.folder = folder;
        this.image = image;
        findTargets();
    }

    /** The initial files, with the targets that were copied so far. */
    Image image() {
        return image;
    }

    Map<Path, String> copied() {
        return copied;
    }

    Set<Path> targets() {
        return reachable.keySet();
    }

    private void findTargets() {
        reachable.clear();
        Deque<Map.Entry<Path, Link>> pending = new ArrayDeque<>();
        symlinks(image).forEach((name, text) -> {
            if (!leaves(name, text)) return;
            var link = new Link(name, destination(folder.path().resolve(name).resolveSibling(text)));
            if (add(link.target(), link)) pending.add(Map.entry(link.target(), link));
        });
        for (int searched = 0; searched < MAX_SEARCHED && !pending.isEmpty(); searched++) {
            var next = pending.remove();
            Link link = next.getValue();
            if (Files.isSymbolicLink(next.getKey())) {
                Path target = destination(next.getKey());
                if (!target.startsWith(link.target()) && add(target, link)) pending.add(Map.entry(target, link));
            } else if (Files.isDirectory(next.getKey(), NOFOLLOW_LINKS)) {
                Leftovers.entries(next.getKey()).forEach(entry -> pending.add(Map.entry(entry, link)));
            }
        }
    }

    /** A target that contains the folder or its copies cannot be copied, and neither can a device or a loop. */
    private boolean add(Path target, Link link) {
        boolean isCopyable =
                Files.isDirectory(target) || Files.isRegularFile(target) || !Files.exists(target, NOFOLLOW_LINKS);
        return isCopyable
                && nameInCopy(target).isEmpty()
                && !folder.path().startsWith(target)
                && !SourceFolder.temporaryFolder().startsWith(target)
                && reachable.putIfAbsent(target, link) == null;
    }

    /** The real path at the end of a chain of links. It need not exist. */
    private static Path destination(Path path) {
        Path end = SourceFolder.resolved(path);
        for (int i = 0; i < MAX_CHAIN && Files.isSymbolicLink(end); i++) {
            Path link = end;
            end = SourceFolder.resolved(link.resolveSibling(Unchecked.get(() -> Files.readSymbolicLink(link))));
        }
        return end;
    }

    /** The link whose target has this path. A program may also put a journal or a new version beside a linked file. */
    Optional<Link> leadingTo(Path path) {
        return targets().stream()
                .filter(path::startsWith)
                .min(Comparator.comparingInt(Path::getNameCount))
                .or(() -> targets().stream()
                        .filter(target -> target.getParent().equals(path.getParent()) && !Files.isDirectory(target))
                        .findFirst())
                .map(reachable::get);
    }

    /** Points the link to a copy of its target. It stays a link, since many programs treat those differently. */
    void copy(Link link) {
        Path copy = Path.of(COPIES + link.target());
        copied.put(link.target(), copy.toString());
        Image extended = withFolder(image, copy.getParent());
        if (Files.exists(link.target())) extended = folder.readTarget(extended, link, copied);
        Image anchored = rewrite(extended, (name, text) -> {
            if (!Path.of(name).startsWith(copy)) return text;
            Path inTarget = copy.relativize(Path.of(name));
            return leaves(inTarget.toString(), text)
                    ? destination(link.target().resolve(inTarget).resolveSibling(text))
                            .toString()
                    : text;
        });
        image = relocatable(anchored);
        findTargets();
    }

    private static Image withFolder(Image image, Path name) {
        if (name == null || image.find(name.toString()).isPresent()) return image;
        Image parent = withFolder(image, name.getParent());
        var create = new FileOp.Create(name.toString(), parent.nextInode(), Inode.Type.FOLDER, FOLDER_PERMISSIONS);
        return Disk.of(parent, Rules.EXT4).apply(create).visible();
    }

    /** Rewrites the links that leave the folder, so that they work in a copy and none leads to a copied original. */
    Image relocatable(Image original) {
        return rewrite(original, (name, text) -> {
            if (!leaves(name, text)) return text;
            Path link = folder.path().resolve(name);
            Path target = link.resolveSibling(text).normalize();
            return nameInCopy(target)
                    .or(() -> nameInCopy(destination(target)))
                    .map(inside -> Path.of(".")
                            .resolve(link.getParent().relativize(folder.path().resolve(inside))))
                    .orElse(target)
                    .toString();
        });
    }

    private Optional<Path> nameInCopy(Path path) {
        if (path.startsWith(folder.path())) return Optional.of(folder.path().relativize(path));
        return copied.keySet().stream()
                .filter(path::startsWith)
                .findFirst()
                .map(target -> Path.of(copied.get(target)).resolve(target.relativize(path)));
    }

    private static boolean leaves(String name, String text) {
        Path lexical = Path.of(name).resolveSibling(text).normalize();
        return lexical.isAbsolute() || lexical.startsWith("..");
    }

    private static Map<String, String> symlinks(Image image) {
        Map<String, String> links = new TreeMap<>();
        image.paths().forEach((name, number) -> {
            Inode inode = image.inode(number);
            if (inode.type() == Inode.Type.SYMLINK) links.put(name, inode.target());
        });
        return links;
    }

    /** The function gives the new text of a link from its name and its old text. */
    private static Image rewrite(Image image, BiFunction<String, String, String> newText) {
        Disk disk = Disk.of(image, Rules.EXT4);
        for (var link : symlinks(image).entrySet()) {
            String text = newText.apply(link.getKey(), link.getValue());
            if (text.equals(link.getValue())) continue;
            disk = disk.apply(new FileOp.Unlink(link.getKey()));
            disk = disk.apply(new FileOp.Symlink(link.getKey(), disk.visible().nextInode(), text));
        }
        return disk.visible();
    }
}
