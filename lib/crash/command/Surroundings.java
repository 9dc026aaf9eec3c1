package crash.command;

import crash.record.Confinement;
import crash.record.DisposableFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides what the programs of one crash test may touch outside the folder: caches, temporary files and agents. */
final class Surroundings implements Confinement {
    private static final List<String> CACHES_IN_HOME = List.of(
            ".cache",
            ".ccache",
            ".npm",
            ".m2/repository",
            ".gradle/caches",
            ".jbang/cache",
            ".cargo/registry",
            ".cargo/git",
            ".cargo/.package-cache",
            ".cargo/.package-cache-mutate",
            ".cargo/.global-cache",
            ".cargo/.global-cache-journal",
            "go/pkg",
            ".config/go/telemetry");
    private static final List<String> CACHE_VARIABLES = List.of("XDG_CACHE_HOME", "GOCACHE", "GOMODCACHE");
    private static final List<String> TEMPORARY_FOLDERS = List.of("/tmp", "/var/tmp", "/dev/shm", "/run/lock");
    private static final List<String> TEMPORARY_VARIABLES = List.of("TMPDIR", "XDG_RUNTIME_DIR");

    /** A process's own settings, the JVM's counters, and the locks of GnuPG. */
    private static final Pattern RUNTIME_FILES = Pattern.compile(
            "/proc/\\d+/.*|/tmp/hsperfdata_.*|.*/\\.?gnupg/(.*/)?(\\.#lk.*|.*\\.lock|random_seed|S\\..*)");

    private static final Pattern OPTIONAL_FILES =
            Pattern.compile(".*/((__pycache__|node-compile-cache)(/.*)?|\\.wget-hsts)|/run/mount(/.*)?");
    /** Name services, system logs, key agents, the display and make's job server. None changes a caller's files. */
    private static final Pattern SERVICES = Pattern.compile(
            "53|/dev/log|/run/(nscd|systemd/(journal|userdb|resolve))/.*"
                + "|/var/lib/sss/pipes/.*|.*/S\\.(gpg-agent|keyboxd|dirmngr)[.\\w]*|@?/tmp/\\.X11-unix/.*|.*/GMfifo\\d+");

    private static final Pattern PROXY_PORT = Pattern.compile(".*:(\\d+)/?");

    private final DisposableFiles disposable = new DisposableFiles();
    private final Path folder;
    private final Path scratch;
    private final Links links;
    private final List<String> allowed;
    private final List<Path> caches;
    private final List<Path> temporary;
    private final List<String> services;

    Surroundings(Settings settings, Path scratch, Links links) {
        folder = settings.folder.path();
        this.scratch = scratch;
        this.links = links;
        allowed = settings.allowed;
        caches = realPaths(Stream.concat(
                variables(List.of("HOME"))
                        .flatMap(home -> CACHES_IN_HOME.stream().map(name -> home + "/" + name)),
                variables(CACHE_VARIABLES)));
        temporary = realPaths(Stream.concat(TEMPORARY_FOLDERS.stream(), variables(TEMPORARY_VARIABLES)));
        services = Stream.concat(
                        realPaths(variables(List.of("SSH_AUTH_SOCK"))).stream().map(Path::toString),
                        variables(List.of("http_proxy", "https_proxy", "HTTP_PROXY", "HTTPS_PROXY"))
                                .map(url -> PROXY_PORT.matcher(url).replaceFirst("$1")))
                .toList();
    }

    private static Stream<String> variables(List<String> names) {
        return names.stream()
                .flatMap(name -> Stream.ofNullable(System.getenv(name)))
                .filter(it -> !it.isEmpty());
    }

    private static List<Path> realPaths(Stream<String> names) {
        return names.map(Path::of).map(SourceFolder::resolved).toList();
    }

    /** The default of {@code $TMPDIR}, which is deleted with the copies. */
    Path temporaryFolder() {
        return scratch.resolve("tmp");
    }

    @Override
    public Access access(Path path) {
        if (path.startsWith(scratch)) return accessInScratch(path);
        if (isAllowed(path) || RUNTIME_FILES.matcher(path.toString()).matches()) return Access.FREE;
        if (isInCache(path)) return Access.FREE;
        if (OPTIONAL_FILES.matcher(path.toString()).matches()) return Access.OPTIONAL;
        if (temporary.stream().noneMatch(root -> isTemporary(path, root)))
            return leadsToCache(path) ? Access.NEW_FILES : Access.READ_ONLY;
        return temporary.contains(path.getParent()) ? Access.ALL_FILES : Access.NEW_FILES;
    }

    /** Without a mount, {@code ..} leads to the copy's parent. */
    private Access accessInScratch(Path path) {
        return path.startsWith(temporaryFolder()) || Sandbox.isOwnFile(scratch, path) ? Access.FREE : Access.READ_ONLY;
    }

    private boolean isAllowed(Path path) {
        return allowed.stream().anyMatch(path::startsWith);
    }

    private boolean isInCache(Path path) {
        return caches.stream().anyMatch(root -> path.startsWith(root) && !shareEntry(root, path, folder))
                && links.targets().stream().noneMatch(path::startsWith);
    }

    private boolean leadsToCache(Path path) {
        return caches.stream().anyMatch(root -> root.startsWith(path));
    }

    /** A project in /tmp is still the user's, and so is what its links lead to. */
    private boolean isTemporary(Path path, Path root) {
        return path.startsWith(root)
                && Stream.of(Set.of(folder), links.targets(), links.copied().keySet())
                        .flatMap(Set::stream)
                        .noneMatch(users -> shareEntry(root, path, users));
    }

    /** Whether both paths lie in the same entry of the root. */
    private static boolean shareEntry(Path root, Path one, Path other) {
        if (one.equals(root) || other.equals(root)) return one.equals(other);
        return other.startsWith(root.resolve(one.getName(root.getNameCount())));
    }

    /** Whether the loss of a file there is known not to matter. */
    boolean isDispensable(Path path) {
        return isAllowed(path)
                || isInCache(path)
                || RUNTIME_FILES.matcher(path.toString()).matches();
    }

    @Override
    public boolean admits(String address) {
        return allowed.contains(address)
                || services.contains(address)
                || SERVICES.matcher(address).matches()
                || isAllowed(Path.of(address));
    }

    @Override
    public Map<Path, String> copiedTargets() {
        return links.copied();
    }

    @Override
    public DisposableFiles disposable() {
        return disposable;
    }
}
