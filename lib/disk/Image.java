package disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * An immutable folder as a program sees it. Paths are relative and separated by slashes, and never follow symbolic
 * links. The folder's own path is empty. An inode stays available by its number after it has lost its last name.
 */
public final class Image {
    public static final long ROOT = 0;
    public static final Image EMPTY =
            new Image(Treap.empty(), TreeHash.ZERO, ROOT, 0).with(ROOT, Inode.of(Inode.Type.FOLDER, 0755, ""));

    private final Treap<Long, Inode> inodes;
    private final TreeHash hash;
    private final long nextInode;
    private final long lastStep;

    private Image(Treap<Long, Inode> inodes, TreeHash hash, long nextInode, long lastStep) {
        this.inodes = inodes;
        this.hash = hash;
        this.nextInode = nextInode;
        this.lastStep = lastStep;
    }

    /** Reads a real folder. Pages of zeros become holes. */
    public static Image read(Path folder) throws IOException {
        return new ImageReader(false, _ -> Extents.ALL).read(folder);
    }

    /** As {@link #read}, for a folder that may be changed: an unreadable entry is made readable for a moment. */
    public static Image readForcibly(Path folder) throws IOException {
        return readForcibly(folder, _ -> Extents.ALL);
    }

    /** The same, but it skips holes. The function gives the pages of a file that may have data. */
    public static Image readForcibly(Path folder, Function<Path, Extents> dataPages) throws IOException {
        return new ImageReader(true, dataPages).read(folder);
    }

    /** Reads a real file or folder into this image, in place of the entry with this path. */
    public Image withCopy(String path, Path source) throws IOException {
        return new ImageReader(false, _ -> Extents.ALL).readInto(this, nameOf(path), source);
    }

    /** Writes this image into a new or empty folder, and returns that. Unchanged files keep their times. */
    public Path store(Path folder) throws IOException {
        try (var entries = Files.list(Files.createDirectories(folder))) {
            if (entries.findAny().isPresent()) throw new IOException(folder + " is not empty");
        }
        return storeOver(folder);
    }

    /** Turns a folder into this image, whatever a program did to it. It writes only the differences. */
    public Path storeOver(Path folder) throws IOException {
        new ImageWriter(this).write(Files.createDirectories(folder).toRealPath());
        return folder;
    }

    /** Turns a folder that holds another image of the same disk into this one. Open files stay in place. */
    public void storeChanges(Path folder, Image present) throws IOException {
        new ImageWriter(this).change(folder, ROOT, present);
    }

    /** Covers paths, modes, links and bytes, but no times, inode numbers or the folder's own mode. */
    public long hash() {
        return hash.names() + hash.contents();
    }

    /** Covers the modification times and inode numbers of all but folders. */
    public long stampsHash() {
        return hash.stamps();
    }

    /** The hash without the files' contents. */
    long namesHash() {
        return hash.names();
    }

    /** The sorted paths that differ in anything that the hash covers, compared byte for byte. */
    public List<String> differences(Image other) {
        SortedMap<String, Long> own = paths();
        SortedMap<String, Long> others = other.paths();
        SortedSet<String> paths = new TreeSet<>(own.keySet());
        paths.addAll(others.keySet());
        paths.removeIf(path ->
                own.containsKey(path) && others.containsKey(path) && matches(own.get(path), other, others.get(path)));
        return List.copyOf(paths);
    }

    private boolean matches(long number, Image other, long otherNumber) {
        Inode one = inode(number);
        Inode two = other.inode(otherNumber);
        return one.mode() == two.mode()
                && one.target().equals(two.target())
                && one.content().size() == two.content().size()
                && one.content().differingPages(two.content()).isEmpty()
                && pathsOf(number).equals(other.pathsOf(otherNumber));
    }

    /** All paths below the folder, with their inode numbers. */
    public SortedMap<String, Long> paths() {
        SortedMap<String, Long> paths = new TreeMap<>();
        collect("", ROOT, paths);
        return paths;
    }

    private void collect(String folder, long number, Map<String, Long> paths) {
        inode(number).children.forEach((name, child) -> {
            String path = join(folder, name);
            paths.put(path, child);
            collect(path, child, paths);
        });
    }

    static String join(String folder, String name) {
        return folder.isEmpty() ? name : folder + "/" + name;
    }

    /** A number that no inode of this image or its predecessors has. */
    public long nextInode() {
        return nextInode;
    }

    public boolean has(long number) {
        return inodes.get(number) != null;
    }

    public Inode inode(long number) {
        Inode inode = inodes.get(number);
        if (inode == null) throw new IllegalArgumentException("no inode " + number);
        return inode;
    }

    public Content content(long number) {
        return inode(number).content();
    }

    public Optional<Inode> find(String path) {
        return inodeAt(path).map(this::inode);
    }

    public Optional<Long> inodeAt(String path) {
        Optional<Long> found = Optional.of(ROOT);
        for (String part : path.split("/", -1))
            if (!part.isEmpty() && found.isPresent()) found = inodeAt(new Name(found.get(), part));
        return found;
    }

    public Optional<Long> inodeAt(Name name) {
        Inode folder = inodes.get(name.folder());
        return Optional.ofNullable(folder == null ? null : folder.children.get(name.text()));
    }

    /** The entry for a path whose folder exists. */
    public Name nameOf(String path) {
        int slash = path.lastIndexOf('/');
        String text = path.substring(slash + 1);
        if (text.isEmpty() || text.equals(".") || text.equals(".."))
            throw new IllegalArgumentException("not a normalized path: " + path);
        long folder = inodeAt(path.substring(0, slash + 1))
                .filter(number -> inode(number).isFolder())
                .orElseThrow(() -> new IllegalArgumentException("no folder for " + path));
        return new Name(folder, text);
    }

    /** The sorted paths of an inode; none if it is unlinked or unknown. */
    public List<String> pathsOf(long number) {
        if (number == ROOT) return List.of("");
        Inode inode = inodes.get(number);
        if (inode == null) return List.of();
        List<String> paths = new ArrayList<>(1);
        for (Name name : inode.names()) pathOf(name).ifPresent(paths::add);
        Collections.sort(paths);
        return paths;
    }

    public Optional<String> pathOf(long number) {
        List<String> paths = pathsOf(number);
        return paths.isEmpty() ? Optional.empty() : Optional.of(paths.getFirst());
    }

    public Optional<String> pathOf(Name name) {
        return pathOf(name.folder()).map(folder -> join(folder, name.text()));
    }

    /** The inodes that may differ in another image of the same disk. */
    public List<Long> changedInodes(Image other) {
        return inodes.changedKeys(other.inodes);
    }

    /** The entries that differ in another image of the same disk. */
    public List<Name> changedNames(Image other) {
        List<Name> names = new ArrayList<>();
        for (long number : changedInodes(other)) names.addAll(changedNames(other, number));
        return names;
    }

    List<Name> changedNames(Image other, long folder) {
        List<Name> names = new ArrayList<>();
        for (String text : children(folder).changedKeys(other.children(folder))) names.add(new Name(folder, text));
        return names;
    }

    private Treap<String, Long> children(long folder) {
        return has(folder) ? inode(folder).children : Treap.empty();
    }

    /** No page was written by a later step than this. */
    long lastStep() {
        return lastStep;
    }

    /** Adds an inode without names, or replaces one by a version with the same names. */
    Image with(long number, Inode inode) {
        Inode old = inodes.get(number);
        if (inode.equals(old)) return this;
        TreeHash next = hash;
        if (old != null && number != ROOT) {
            List<String> paths = pathsOf(number);
            next = hash.minus(TreeHash.of(paths, old)).plus(TreeHash.of(paths, inode));
        }
        long step = Math.max(lastStep, inode.content().lastStep());
        return new Image(inodes.with(number, inode), next, Math.max(nextInode, number + 1), step);
    }

    /** Gives each inode the stamp that the function knows. */
    public Image withStamps(LongFunction<Optional<Inode.Stamp>> stamps) {
        return withStamps(inodes.keys(), stamps);
    }

    /** Gives these inodes the stamps that the function knows. */
    Image withStamps(List<Long> numbers, LongFunction<Optional<Inode.Stamp>> stamps) {
        Image next = this;
        for (long number : numbers) {
            Optional<Inode.Stamp> stamp = has(number) ? stamps.apply(number) : Optional.empty();
            if (stamp.isPresent() && !stamp.equals(stampOf(number)))
                next = next.with(number, inode(number).withStamp(stamp.get()));
        }
        return next;
    }

    /** Empty also for an unknown inode. */
    public Optional<Inode.Stamp> stampOf(long number) {
        return has(number) ? inode(number).stamp() : Optional.empty();
    }

    /** Removes an inode without names. */
    Image without(long number) {
        return has(number) ? new Image(inodes.without(number), hash, nextInode, lastStep) : this;
    }

    Image withoutUnreachable() {
        Image rest = this;
        for (long number : inodes.keys()) if (pathOf(number).isEmpty()) rest = rest.without(number);
        return rest;
    }

    Image withContent(long number, Content content) {
        Inode inode = inode(number);
        return content.equals(inode.content()) ? this : with(number, inode.withContent(content));
    }

    /** Gives an inode a name, and takes that from any other. */
    Image link(Name name, long number) {
        return unlink(name).relink(name, number, true);
    }

    Image unlink(Name name) {
        return inodeAt(name).map(number -> relink(name, number, false)).orElse(this);
    }

    private Image relink(Name name, long number, boolean present) {
        Inode folder = inode(name.folder());
        List<Name> names = new ArrayList<>(inode(number).names());
        if (present) names.add(name);
        else names.remove(name);
        var children = present ? folder.children.with(name.text(), number) : folder.children.without(name.text());
        Treap<Long, Inode> next = inodes.with(name.folder(), folder.withChildren(children))
                .with(number, inode(number).withNames(names));
        TreeHash added = TreeHash.below(new Image(next, hash, nextInode, lastStep), number);
        return new Image(next, hash.minus(TreeHash.below(this, number)).plus(added), nextInode, lastStep);
    }
}
