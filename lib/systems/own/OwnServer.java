package systems.own;

import cluster.OlderRelease;
import compile.Directives;
import compile.JavaDrivers;
import compile.SharedJvm;
import deploy.remote.RemoteSite;
import driver.Place;
import driver.Server;
import driver.yaml.YamlServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;
import kit.Case;
import kit.DriverCopy;
import kit.DriverFiles;
import kit.Repository;
import kit.TargetRelease;
import kit.TestedSystem;
import kit.TestedSystems;
import kit.Unchecked;
import kit.UsageError;
import kit.cli.CommandText;
import kit.os.ClassPath;
import kit.verdict.MissingLibrary;
import org.apache.commons.lang3.function.FailableConsumer;
import search.Choices;
import workload.Connector;

/**
 * The class of a file that {@code --driver} names, compiled against the kit and its own {@code //DEPS}.
 *
 * @param name of the file, without its suffix: reports and the ledger call the server so
 * @param fingerprint changes with the file, its libraries and the kit
 * @param libraries its own classes and {@code //DEPS}, as a class path
 */
public record OwnServer<T extends Server>(T server, String name, String fingerprint, String libraries) {
    private static final Map<Case, Map<List<Path>, ClassLoader>> LOADERS_OF_HUNTS =
            Collections.synchronizedMap(new WeakHashMap<>());

    /** The nodes of a cluster: those that a {@link RemoteSite} has, else the wanted ones. */
    public static List<Integer> nodes(Case c, List<Integer> wanted) {
        return RemoteSite.of(c).map(site -> site.ids(wanted)).orElse(wanted);
    }

    /** What a request may take while the driver is checked, or a node is looked at; a scale below 1 is for bounds alone. */
    Duration request(Case c) {
        return c.options().requestTimeout(Connector.DEFAULT_TIMEOUT);
    }

    /** @throws UsageError that names the file, the line and what to do */
    public static <T extends Server> OwnServer<T> of(Path file, Class<T> kind, Repository repository) {
        if (DriverFiles.isYaml(file)) return fromYaml(file, kind, YamlServer::tryClient);
        return load(file, kind, repository, new HashMap<>());
    }

    /** As above. The driver that {@code --target NAME@RELEASE} stands for is loaded with that release. */
    public static <T extends Server> OwnServer<T> of(Case c, Path file, Class<T> kind) {
        Optional<TestedSystem> system = systemWithReleases(c, file);
        if (system.isEmpty()) return loadAsItIs(c, file, kind);
        return inRelease(c, system.get(), file, kind, c.options().targetVersion());
    }

    /** The system, if any, that has this file as the driver of a target whose release can be chosen. */
    private static Optional<TestedSystem> systemWithReleases(Case c, Path file) {
        return c.options()
                .targetName()
                .flatMap(name -> TestedSystems.all().stream()
                        .filter(system -> system.hasVersions(name)
                                && system.driverOf(name).equals(Optional.of(file)))
                        .findFirst());
    }

    /** Loads the target's driver with this release, or else the file as it is. */
    static <T extends Server> OwnServer<T> inRelease(
            Case c, TestedSystem system, Path file, Class<T> kind, Optional<String> version) {
        return version.flatMap(release -> TargetRelease.of(c.options(), system, release))
                .map(release -> release.load(c.repository(), copy -> loadFor(c, copy, kind)))
                .orElseGet(() -> loadAsItIs(c, file, kind));
    }

    private static <T extends Server> OwnServer<T> loadAsItIs(Case c, Path file, Class<T> kind) {
        if (c.release().isEmpty() && namesItsRelease(c, file)) c.runsRelease(DriverCopy.defaultRelease(file));
        return loadFor(c, file, kind);
    }

    /** Whether it is a bundled driver whose first library is the server. */
    private static boolean namesItsRelease(Case c, Path file) {
        return TestedSystems.all().stream()
                .flatMap(system -> system.targets(c.repository()).stream()
                        .filter(system::hasVersions)
                        .flatMap(target -> system.driverOf(target, "0").stream()))
                .anyMatch(copy -> Unchecked.orElse(false, () -> Files.isSameFile(copy.original(), file)));
    }

    /** The release from which nodes are upgraded: that of {@code --target NAME@OLD,NEW} or {@code --old-binary}. */
    OlderRelease older(Case c) {
        Optional<TargetRelease> release = TestedSystems.of(c.header())
                .flatMap(system ->
                        c.options().olderVersion().flatMap(version -> TargetRelease.of(c.options(), system, version)));
        if (release.isEmpty()) return OlderRelease.ofProgram(c.options());
        String older = release.get()
                .load(c.repository(), copy -> loadFor(c, copy, Server.class))
                .libraries();
        return new OlderRelease(line ->
                line.stream().map(word -> word.replace(libraries, older)).toList());
    }

    /** The clusters of a hunt share the driver's classes, which are slow to load and to warm up. */
    private static <T extends Server> OwnServer<T> loadFor(Case c, Path file, Class<T> kind) {
        if (DriverFiles.isYaml(file)) return fromYaml(file, kind, server -> server.attachTo(c));
        OwnServer<T> own = load(
                file,
                kind,
                c.repository(),
                Choices.isHunt(c) ? LOADERS_OF_HUNTS.computeIfAbsent(c, _ -> new HashMap<>()) : new HashMap<>());
        // a driver does get its own gRPC, Protocol Buffers and Guava
        ClassPath.versionConflicts(Directives.of(file).libraries().stream()
                        .filter(library -> !library.matches("(io\\.grpc|com\\.google)\\b.*"))
                        .toList())
                .forEach(c::note);
        return own;
    }

    private static <T extends Server> OwnServer<T> fromYaml(
            Path file, Class<T> kind, FailableConsumer<YamlServer, Exception> start) {
        return Unchecked.orThrow(
                () -> {
                    YamlServer server = YamlServer.read(file);
                    start.accept(server);
                    return new OwnServer<>(kind.cast(server), nameOf(file), server.fingerprint(), ClassPath.OWN);
                },
                e -> new UsageError("--driver " + file + ": " + e.getMessage()));
    }

    private static <T extends Server> OwnServer<T> load(
            Path file, Class<T> kind, Repository repository, Map<List<Path>, ClassLoader> loaders) {
        String name = nameOf(file);
        if (!Files.isRegularFile(file))
            throw new UsageError(
                    "--driver " + file + ": no such file; " + CommandText.command("driver") + " generates a skeleton");
        try {
            List<Path> classes = JavaDrivers.compile(file, repository);
            SharedJvm.loads(classes.getFirst());
            if (!loaders.containsKey(classes))
                loaders.put(classes, ClassPath.loader(classes, OwnServer.class.getClassLoader()));
            Class<?> own = JavaDrivers.load(file, loaders.get(classes));
            if (!kind.isAssignableFrom(own))
                throw new UsageError("--driver " + file + ": " + name + " does not implement " + kind.getName());
            var constructor = own.getDeclaredConstructor();
            constructor.setAccessible(true);
            T server = kind.cast(constructor.newInstance());
            if (server.ports().isEmpty())
                throw new UsageError("--driver " + file + ": ports() is empty, and clients need one");
            String fingerprint = classes.getFirst().getFileName().toString();
            return new OwnServer<>(server, name, fingerprint, DriverClassPath.of(file, classes, repository));
        } catch (NoSuchMethodException e) {
            throw new UsageError("--driver " + file + ": " + name + " has no constructor without parameters");
        } catch (ReflectiveOperationException e) {
            String cause = String.valueOf(e.getCause() == null ? e : e.getCause());
            throw new UsageError("--driver " + file + ": " + name + " cannot be instantiated: "
                    + MissingLibrary.messageOr(e, cause));
        } catch (IOException e) {
            throw new UsageError("--driver " + file + " cannot be read: " + e.getMessage());
        }
    }

    /** Whether the driver has its own version of this optional method. */
    boolean overrides(String method) {
        if (server instanceof YamlServer yaml) return yaml.offers(method);
        return Stream.of(server.getClass().getMethods())
                .anyMatch(it -> it.getName().equals(method)
                        && Set.copyOf(List.of(it.getParameterTypes())).equals(Set.of(Place.class))
                        && !it.getDeclaringClass().getPackageName().equals(Server.class.getPackageName()));
    }

    /** What reports and the ledger call the server of this file. */
    public static String nameOf(Path file) {
        return file.getFileName().toString().replaceFirst("\\.java$", "");
    }
}
