package systems.engine;

import cluster.ClassCache;
import com.fasterxml.jackson.core.JsonFactory;
import driver.EmbeddedServer;
import driver.Place;
import driver.host.EngineHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Unchecked;
import kit.os.ClassPath;
import kit.verdict.ClientLibrary;
import systems.own.OwnServer;

/** Runs a Java driver in a JVM of its own, without the kit's client libraries. */
record HostedEngine(OwnServer<EmbeddedServer> driver, Path temporaryFolder, Path cacheFolder)
        implements EmbeddedServer {
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            // a small young generation in huge pages saves most page faults of a start
            "-Xmn32m",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    @Override
    public List<String> command(Place node, List<Integer> members) throws IOException {
        List<Path> classPath = new ArrayList<>(ClassPath.paths(driver.libraries()));
        classPath.addAll(List.of(jarOf(EngineHost.class), jarOf(JsonFactory.class)));
        // a class cache covers only jars, which must come first; an edit of the driver then leaves it valid
        Map<Boolean, List<Path>> byIsJar = classPath.stream().collect(Collectors.partitioningBy(Files::isRegularFile));
        List<String> command = java(ClassPath.of(byIsJar.get(true), byIsJar.get(false)));
        command.addAll(1, classCacheOptions(byIsJar.get(true)));
        command.add(1, "-Djava.io.tmpdir=" + temporaryFolder);
        // child processes inherit the path of the kit's native SQLite, which another release must not load
        if (!ClientLibrary.SQLITE.isPresent() || !classPath.contains(jarOf(org.sqlite.JDBC.class)))
            command.addAll(
                    1, List.of("-Dorg.sqlite.tmpdir=" + temporaryFolder, "-Dorg.sqlite.lib.path=" + temporaryFolder));
        command.add(driver.server().getClass().getName());
        command.add(node.hostOf(ports().getFirst()));
        command.add(String.valueOf(node.portOf(ports().getFirst())));
        return command;
    }

    private static List<String> java(String classPath) {
        List<String> command = new ArrayList<>(List.of(ChildProcess.OWN_JAVA));
        command.addAll(OPTIONS);
        command.addAll(List.of("-cp", classPath, EngineHost.class.getName()));
        return command;
    }

    /** The first store of these jars lists its classes, and later ones restart sooner by them. */
    private List<String> classCacheOptions(List<Path> jars) throws IOException {
        return ClassCache.ofJars(jars, cacheFolder).use(java(ClassPath.of(jars)), 1);
    }

    private static Path jarOf(Class<?> type) {
        return Unchecked.get(() ->
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }

    @Override
    public Map<String, String> environment(Place node) throws Exception {
        return driver.server().environment(node);
    }

    @Override
    public List<String> versionCommand(Place node) {
        return driver.server().versionCommand(node);
    }

    /** A killed JVM leaves the native libraries that it has unpacked. */
    void deleteTemporaryFiles() {
        Leftovers.entries(temporaryFolder).forEach(Leftovers::deleteTree);
    }
}
