package compile.incremental;

import compile.incremental.Recompilation.Base;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Builds the jar of a script: takes it from the cache, or derives it from the most similar jar there. */
public final class Builder {
    /** The resource with the path of a script that uses the kit. */
    public static final String SCRIPT_LOCATION = "META-INF/casebook-script";

    private final BuildCache cache;
    private final JbangResolver resolver;
    private final Consumer<String> progress;

    public Builder(Path jbang, Path cache, Consumer<String> progress) {
        this.cache = new BuildCache(cache.toAbsolutePath());
        this.resolver = new JbangResolver(jbang, cache);
        this.progress = progress;
    }

    /** The cache that holds this jar, if it is one of ours. */
    public static Optional<Path> cacheOf(Path jar) {
        return Files.exists(jar.resolveSibling(BuildCache.USED))
                ? Optional.of(jar.getParent().getParent())
                : Optional.empty();
    }

    /** The files that the {@code //FILES} of a script name at present. */
    public static List<Path> resourcesOf(Path script) {
        return List.copyOf(Project.read(script).directives().resources().values());
    }

    /** @throws BuildError if the sources do not compile */
    public synchronized Build build(Path script) throws IOException {
        Project project = Project.read(script);
        List<Build> upstream = new ArrayList<>();
        for (Path dependency : project.upstreamScripts()) upstream.add(build(dependency));
        List<Path> upstreamJars = upstream.stream().map(Build::jar).toList();
        List<Path> libraries = resolver.libraries(project, upstream);
        Map<String, byte[]> entries = resources(project);
        String environment = environment(project, libraries, upstreamJars);
        Path folder = cache.use(environment, content(project, entries, upstreamJars));
        Path jar = folder.resolve(project.jarName());
        try (var _ =
                BuildCache.lock(folder, () -> progress.accept("waiting for another build of " + jar.getFileName()))) {
            if (BuildIndex.of(jar).isEmpty()) {
                Base base = base(project, environment);
                List<CompiledClass> classes = compile(project, libraries, upstreamJars, base);
                entries.putAll(classEntries(project, classes, upstreamJars));
                String api =
                        base.apiSharedWith(classes).orElse(folder.getFileName().toString());
                BuildCache.publish(Build.apiFile(jar), api.getBytes(StandardCharsets.UTF_8));
                BuildCache.publish(jar, Jars.pack(entries, project.mainClass()));
                cache.prune();
            }
        }
        return new Build(project, jar, libraries);
    }

    private static Map<String, byte[]> resources(Project project) throws IOException {
        Map<String, byte[]> resources = new TreeMap<>();
        for (var resource : project.directives().resources().entrySet()) {
            resources.put(resource.getKey(), Files.readAllBytes(resource.getValue()));
        }
        if (!project.upstreamScripts().isEmpty())
            resources.put(SCRIPT_LOCATION, project.script().toString().getBytes(StandardCharsets.UTF_8));
        return resources;
    }

    /** The inputs whose change makes every class stale. */
    private static String environment(Project project, List<Path> libraries, List<Path> upstream) throws IOException {
        var digest = new Fingerprint().add(project.jarName()).add(compilerVersion());
        digest.add(System.getProperty("java.home")).add(Runtime.version().toString());
        project.compilerOptions().forEach(digest::add);
        for (Path jar : libraries) {
            if (upstream.contains(jar)) digest.add(jar.getFileName().toString());
            else digest.add(jar + " " + Files.size(jar) + " " + Files.getLastModifiedTime(jar));
        }
        return digest.finish();
    }

    private static String content(Project project, Map<String, byte[]> resources, List<Path> upstream) {
        var digest = new Fingerprint();
        project.sources().forEach(source -> digest.add(source.key).add(source.digest));
        resources.forEach((name, bytes) -> digest.add(name).add(bytes));
        upstream.forEach(jar -> digest.add(jar.getParent().getFileName().toString()));
        return digest.finish();
    }

    /** A digest of the class files of this package, so that a fixed compiler inherits no mistake. */
    private static String compilerVersion() throws IOException {
        URL url = Builder.class.getProtectionDomain().getCodeSource().getLocation();
        Path location = Path.of(URI.create(url.toString()));
        if (Files.isDirectory(location)) return digestOfPackage(location);
        try (var jar = FileSystems.newFileSystem(location)) {
            return digestOfPackage(jar.getPath("/"));
        }
    }

    private static String digestOfPackage(Path root) throws IOException {
        var digest = new Fingerprint();
        try (Stream<Path> files =
                Files.list(root.resolve(Builder.class.getPackageName().replace('.', '/')))) {
            for (Path file : files.sorted().toList()) digest.add(Files.readAllBytes(file));
        }
        return digest.finish();
    }

    private Base base(Project project, String environment) {
        return cache.recent(environment, project.jarName()).stream()
                .flatMap(jar -> BuildIndex.of(jar).map(index -> Map.entry(jar, index)).stream())
                .sorted(Comparator.comparingLong(build -> build.getValue().distanceTo(project.sources())))
                .flatMap(build -> load(build.getKey(), build.getValue()).stream())
                .findFirst()
                .orElse(Base.NONE);
    }

    /** Empty if the jar or an upstream one is damaged, or was pruned. */
    private Optional<Base> load(Path jar, BuildIndex index) {
        try {
            Map<String, byte[]> files = Jars.classes(List.of(jar));
            if (!files.keySet().containsAll(index.sources().keySet())) return Optional.empty();
            List<CompiledClass> classes = new ArrayList<>();
            index.sources().forEach((name, source) -> classes.add(new CompiledClass(name, source, files.get(name))));
            List<Path> upstream =
                    index.upstream().stream().map(cache.root()::resolve).toList();
            return Optional.of(new Base(index.digests(), classes, Jars.classes(upstream), Build.apiOf(jar)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private List<CompiledClass> compile(Project project, List<Path> libraries, List<Path> upstream, Base base)
            throws IOException {
        if (base.digests().isEmpty()) progress.accept("building " + project.jarName());
        long startNanos = System.nanoTime();
        var javac = new ShardedJavac(project.compilerOptions(), libraries);
        var outcome = new Recompilation(javac, project.sources(), base, Jars.classes(upstream)).run();
        report(project, outcome, (System.nanoTime() - startNanos) / 1e9);
        return outcome.classes();
    }

    /** The jar's entries for the classes and their index. */
    private Map<String, byte[]> classEntries(Project project, List<CompiledClass> classes, List<Path> upstream) {
        var index = new BuildIndex(new ArrayList<>(), new HashMap<>(), new HashMap<>());
        upstream.forEach(
                jar -> index.upstream().add(cache.root().relativize(jar).toString()));
        project.sources().forEach(source -> index.digests().put(source.key, source.digest));
        Map<String, byte[]> entries = new HashMap<>();
        for (CompiledClass compiled : classes) {
            index.sources().put(compiled.name(), compiled.source());
            entries.put(compiled.name() + Jars.CLASS, compiled.bytes());
        }
        entries.put(BuildIndex.ENTRY, index.bytes());
        return entries;
    }

    private void report(Project project, Recompilation.Outcome outcome, double seconds) {
        if (outcome.compiled().isEmpty()) return;
        if (!outcome.javac().messages().isBlank())
            progress.accept(outcome.javac().messages().strip());
        progress.accept(String.format(
                Locale.ROOT,
                "compiled %d of %d files for %s in %.1f s%s",
                outcome.compiled().size(),
                project.sources().size(),
                project.jarName(),
                seconds,
                outcome.javac().shards() > 1 ? " on " + outcome.javac().shards() + " cores" : ""));
    }
}
