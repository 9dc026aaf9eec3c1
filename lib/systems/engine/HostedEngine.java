package systems.engine;

import com.fasterxml.jackson.core.JsonFactory;
import driver.EmbeddedServer;
import driver.Place;
import driver.host.EngineHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Unchecked;
import kit.os.ClassPath;
import systems.own.OwnServer;

/** Runs a Java driver in a JVM of its own, without the kit's client libraries. */
record HostedEngine(OwnServer<EmbeddedServer> driver, Path temporaryFolder) implements EmbeddedServer {
    private static final List<String> OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:-UsePerfData",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow");

    @Override
    public List<String> command(Place node, List<Integer> members) {
        List<String> command = new ArrayList<>(List.of(ChildProcess.OWN_JAVA));
        command.addAll(OPTIONS);
        command.addAll(List.of(
                "-Djava.io.tmpdir=" + temporaryFolder,
                "-cp",
                ClassPath.of(driver.libraries(), jarOf(EngineHost.class), jarOf(JsonFactory.class)),
                EngineHost.class.getName(),
                driver.server().getClass().getName(),
                node.hostOf(ports().getFirst()),
                String.valueOf(node.portOf(ports().getFirst()))));
        return command;
    }

    private static Path jarOf(Class<?> type) {
        return Unchecked.get(() ->
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
    }

    @Override
    public Map<String, String> environment(Place node) throws Exception {
        return driver.server().environment(node);
    }

    /** A killed JVM leaves the native libraries that it has unpacked. */
    void deleteTemporaryFiles() {
        Leftovers.entries(temporaryFolder).forEach(Leftovers::deleteTree);
    }
}
