package kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import kit.simulated.Simulator;

/**
 * The collection that a script belongs to, and the folder that gets its runs and ledgers: the same for whoever stands in a checkout, else the working directory.
 *
 * <p>The collection is {@code CASEBOOK_HOME}, or the nearest folder above the working directory
 * that holds {@code jbang-catalog.json}, or above the script or its kit, or the one inside the installed jar.
 *
 * @param own cases outside the collection that this run is about, too
 */
public record Repository(Path root, Path folder, List<Path> own) {
    /** What a case outside the collection has in place of {@code ../lib/Casebook.java}. */
    public static final String COORDINATES = "casebook:casebook:";
    /** The list of files that an installation has. */
    public static final String INSTALLED = ".installed";
    private static final String MARKER = "jbang-catalog.json";
    /** Each simulation starts with an empty cache. Costly work is a {@link kit.simulated.Preparation}. */
    private static final Path SIMULATED_CACHE = Path.of("/var/tmp/casebook-cache");

    public Repository(Path root) { this(root, root, List.of()); }

    public static Repository find() {
        String home = System.getenv("CASEBOOK_HOME");
        String folder = System.getenv("CASEBOOK_FOLDER");
        if (home != null && !home.isBlank()) return at(Path.of(home).toAbsolutePath().normalize()).usedIn(folder == null || folder.isBlank() ? home : folder);
        Path here = Path.of("").toAbsolutePath();
        return nearest(here).or(() -> ScriptFile.find().flatMap(Repository::nearest)
                .or(() -> ScriptFile.kit().flatMap(Repository::nearest))
                .or(() -> PackedCollection.root().map(Repository::new)).map(r -> r.usedIn(here.toString())))
            .orElseThrow(Repository::none);
    }

    /** The checkout that holds this file. */
    static Optional<Repository> nearest(Path file) {
        for (Path p = file.toAbsolutePath(); p != null; p = p.getParent())
            if (isRoot(p)) return Optional.of(new Repository(p));
        return Optional.empty();
    }

    static UsageError none() {
        return new UsageError("not inside a Casebook checkout: no " + MARKER + " beside a cases/ folder in this folder or above; "
            + "change into the checkout, set CASEBOOK_HOME, or install Casebook by its install.java");
    }

    private static Repository at(Path root) {
        if (!isRoot(root)) throw new UsageError("CASEBOOK_HOME=" + root + " holds no " + MARKER + " beside a cases/ folder");
        return new Repository(root);
    }

    private static boolean isRoot(Path p) {
        return Files.isRegularFile(p.resolve(MARKER)) && Files.isDirectory(p.resolve("cases"));
    }

    private Repository usedIn(String there) { return new Repository(root, Path.of(there).toAbsolutePath().normalize(), own); }

    public Repository with(List<Path> ownCases) { return new Repository(root, folder, List.copyOf(ownCases)); }

    /** Whether somebody uses it from a folder of his own. */
    public boolean isElsewhere() { return !folder.startsWith(root); }

    /** As {@code //GAV} of lib/Casebook.java tells it. */
    public String version() { return kitDirectives("//GAV " + COORDINATES).getFirst(); }

    /** The coordinates of the libraries that lib/Casebook.java pins. */
    public List<String> libraries() { return kitDirectives("//DEPS ").stream().map(it -> it.replace("@fatjar", "")).toList(); }

    private List<String> kitDirectives(String start) {
        List<String> lines = Unchecked.get(() -> TextFile.typed(root.resolve("lib/Casebook.java"))).lines().toList();
        return lines.stream().filter(l -> l.startsWith(start)).map(l -> l.substring(start.length()).strip()).toList();
    }

    /**
     * The version with the commit, if that is known: {@code 1.3.0+0123abcd}, or {@code 1.3.0+0123abcd.modified}.
     * An installed jar reports its own, also inside a checkout. Otherwise each call in a checkout runs git.
     */
    public String buildVersion() {
        Path source = PackedCollection.root().orElse(root);
        return new Repository(source).version() + BuildCommit.of(source).map(BuildCommit::versionSuffix).orElse("");
    }

    public Path cases() { return root.resolve("cases"); }

    /** In the user's cache if the folder is read-only. */
    public Path runs() { return canWrite(folder, "runs") ? folder.resolve("runs") : insteadOf(folder).resolve("runs"); }

    private static boolean canWrite(Path folder, String name) {
        return Files.isWritable(folder.resolve(name)) || !Files.exists(folder)
            || !Files.exists(folder.resolve(name)) && Files.isWritable(folder);
    }

    private static Path insteadOf(Path readOnly) {
        return PackedCollection.cache().resolveSibling("read-only").resolve(readOnly.toString().replaceAll("\\W", "_"));
    }

    /** Whether it is an installation or the content of the installed jar, and no checkout. */
    public boolean isInstalled() {
        return Files.exists(root.resolve(INSTALLED)) || root.startsWith(PackedCollection.cache());
    }

    /** As one names it who stands in the folder. */
    public Path shown(Path file) { return file.startsWith(folder) ? folder.relativize(file) : file; }

    /** Built programs, compiled cases and archives; everything in it can be made again. */
    public Path cache() {
        if (Simulator.isInside()) return SIMULATED_CACHE;
        return canWrite(root, ".cache") ? root.resolve(".cache") : insteadOf(root).resolve("cache");
    }

    /** The wrapper that starts JBang, whichever system this is. */
    public Path jbang() { return root.resolve(System.getProperty("os.name").startsWith("Windows") ? "jbang.cmd" : "jbang"); }

    /** Headers of all case files, by number; a broken header is an error that names the file. */
    public List<Header> headers() { return caseFiles().stream().map(Header::of).toList(); }

    /** Whether it is somebody's Java file: what editors and Finder keep beside one, {@code .#NAME.java} or {@code ._NAME.java}, is not. */
    public static boolean isSource(Path file) {
        String name = file.getFileName().toString();
        return name.endsWith(".java") && !name.startsWith(".");
    }

    /** All Java files in cases/. */
    public List<Path> sources() {
        return Leftovers.entries(cases()).stream().filter(Repository::isSource).sorted().toList();
    }

    /** The cases of the collection, by number. Of several files with one number, that is the one in the catalog. */
    public List<Path> caseFiles() {
        Map<String, Path> byNumber = new TreeMap<>();
        for (Path file : sources()) {
            String name = file.getFileName().toString();
            if (name.matches("\\d{3}_.*"))
                byNumber.merge(name.substring(0, 3), file, (first, next) -> isInCatalog(next) ? next : first);
        }
        return List.copyOf(byNumber.values());
    }

    /** Whether jbang-catalog.json has an alias for this case. */
    public boolean isInCatalog(Path file) {
        return TextFile.orEmpty(root.resolve(MARKER)).contains("/" + file.getFileName() + '"');
    }

    /** The other files in cases/, which run only if they are named. */
    public List<Path> scratchFiles() {
        List<Path> files = new ArrayList<>(sources());
        files.removeAll(Set.copyOf(caseFiles()));
        return files;
    }
}
