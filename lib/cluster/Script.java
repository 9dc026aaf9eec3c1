package cluster;

import compile.FileGuard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kit.Digests;
import kit.Leftovers;
import kit.Options;
import kit.Repository;
import kit.TextFile;
import kit.Unchecked;
import kit.os.ClassPath;
import kit.program.PinnedBuilds;
import kit.simulated.Preparation;
import kit.text.Json;

/**
 * A server that is a JBang script, started without JBang: built once per change, its {@code java} command line
 * remembered below {@code .cache/scripts/}, and a {@link ClassCache} kept beside it.
 */
public record Script(List<String> words, ClassCache cache) {
    /** Most newcomers run a case or two, and making a class cache costs as much as the starts of these clusters. */
    public static final int A_FEW_USES = 2;
    static final int BUILDS_KEPT = 30;
    private static final Duration HOLD_LIMIT = Duration.ofMinutes(30); // others may build several in a row
    private static final Pattern SOURCES_ABOVE = Pattern.compile("(?m)^//SOURCES (\\.\\./\\S+)/\\*\\.java$");

    /** @param path from the checkout, unless absolute; @param properties that its //DEPS name, such as a version */
    public static Script of(String path, Repository repository, Map<String, String> properties) {
        Path file = repository.root().resolve(path);
        var build = new Build(repository.root(), file, new TreeMap<>(properties));
        return Unchecked.get("cannot prepare " + file.getFileName(), () -> read(Path.of(build.result().getFirst())));
    }

    /** As {@link #of}, for a server under test: all cases of a run get the build that its first one got. */
    public static Script pinned(String path, Repository repository, Options options) {
        Path file = repository.root().resolve(path);
        String failed = "cannot prepare " + file.getFileName();
        var build = new Build(repository.root(), file, new TreeMap<>());
        Path remembered = PinnedBuilds.script(file, options,
            () -> Path.of(Unchecked.get(failed, build::result).getFirst()));
        return Unchecked.get(failed, () -> read(remembered));
    }

    /** Its result is the file with the command line. */
    private record Build(Path root, Path file, Map<String, String> properties) implements Preparation {
        @Override public List<String> prepare() throws IOException {
            var repository = new Repository(root);
            String name = file.getFileName() + "-" + fingerprint(file, properties);
            Path folder = repository.cache().resolve("scripts").resolve(name);
            Path remembered = folder.resolve("command.json");
            boolean isNew = !Files.exists(folder);
            Files.createDirectories(folder).toFile().setLastModified(System.currentTimeMillis());
            if (isNew) prune(folder.getParent());
            try (var _ = FileGuard.hold(Path.of(folder + ".lock"), HOLD_LIMIT, "builds " + file.getFileName())) {
                if (!Files.exists(remembered) || !read(remembered).isUsable())
                    Files.write(remembered,
                        Json.indented(new ScriptBuild(file, repository, properties, folder).command()));
            }
            return List.of(remembered.toString());
        }
    }

    /** Each edit of a server leaves a build with its class cache, so the longest unused ones go. */
    static void prune(Path scripts) {
        Leftovers.entries(scripts).stream().filter(Files::isDirectory)
            .sorted(Comparator.comparingLong(folder -> -folder.toFile().lastModified())).skip(BUILDS_KEPT)
            .flatMap(folder -> Stream.of(folder, Path.of(folder + ".lock"))).forEach(Leftovers::deleteTree);
    }

    /** All that were built in a checkout. */
    public static Stream<Script> built(Repository repository) {
        return Leftovers.entries(repository.cache().resolve("scripts")).stream().map(f -> f.resolve("command.json"))
            .flatMap(remembered -> Unchecked.orElse(Stream.empty(), () -> Stream.of(read(remembered))));
    }

    /** The words that start the server, its class cache included when there is one. */
    public List<String> command() { return with(cache.options()); }

    /** As {@link #command()}, for a server that is used often: it gets a class cache after so many uses. */
    public List<String> command(int usesBefore) {
        return with(Unchecked.get("cannot keep " + cache.file(), () -> cache.use(words, usesBefore)));
    }

    private List<String> with(List<String> options) {
        return Stream.of(words.subList(0, 1), options, words.subList(1, words.size()))
            .flatMap(List::stream).toList();
    }

    private static Script read(Path remembered) throws IOException {
        List<String> words = List.of(Json.MAPPER.readValue(remembered.toFile(), String[].class));
        return new Script(words, new ClassCache(remembered.resolveSibling("server.jsa")));
    }

    /** Its own first, then those of its libraries. */
    public List<Path> jars() { return ClassPath.in(words); }

    private boolean isUsable() {
        return Files.exists(Path.of(words.getFirst())) && jars().stream().allMatch(Files::exists);
    }

    /** The folders outside the script's own from which it takes all sources, such as a package of the kit. */
    private static Stream<Path> foldersAbove(Path file) throws IOException {
        if (!Files.exists(file)) return Stream.empty();
        return SOURCES_ABOVE.matcher(TextFile.of(file)).results().map(line -> file.resolveSibling(line.group(1)));
    }

    /** Changes with the script, its sources, which may share some with others, what it is given and the JDK. */
    private static String fingerprint(Path file, Map<String, String> properties) {
        Path own = file.resolveSibling(file.getFileName().toString().replace(".java", ""));
        var text = new StringBuilder(Runtime.version().toString()).append(new TreeMap<>(properties));
        return Unchecked.get("cannot read " + file, () -> {
            var parts = Stream.concat(Stream.of(file, own, file.resolveSibling("common")), foldersAbove(file));
            for (Path part : parts.toList()) {
                if (!Files.exists(part)) continue;
                for (Path source : Leftovers.below(part).stream().map(part::resolve).toList())
                    text.append(source).append(Digests.sha256(Files.readAllBytes(source)));
            }
            return Digests.sha256(text.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8)).substring(0, 12);
        });
    }
}
