package probe;

import cluster.Wait;
import cluster.Wait.Seen;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import kit.Case;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Repository;
import kit.Unchecked;
import kit.os.OperatingSystem;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.SystemUtils;
import org.junit.jupiter.api.Assumptions;
import systems.service.Service;
import systems.service.ServiceNode;

/** Builds and starts the small programs of the folder {@code subjects}. */
record Subjects(Path folder) {
    /** Runs a shell command on a copy of the sources. The test is skipped without its first word. */
    void build(String command) throws IOException {
        Assumptions.assumeTrue(SystemUtils.IS_OS_LINUX && SystemUtils.OS_ARCH.equals("amd64"), "needs Linux x86-64");
        String tool = StringUtils.substringBefore(command, " ");
        Assumptions.assumeTrue(
                tool.startsWith("$") || OperatingSystem.onPath(tool).isPresent(), tool + " is not installed");
        for (Path source : Leftovers.entries(Repository.find().root().resolve("tests/probe/subjects")))
            Files.copy(source, folder.resolve(source.getFileName().toString().replace(".txt", "")));
        ChildProcess.output(ChildProcess.of("sh", "-ec", command).directory(folder.toFile()), variables());
    }

    private static Map<String, String> variables() {
        return Map.of("JDK", System.getProperty("java.home") + "/bin", "GOMAXPROCS", "4", "odd.name", "odd value");
    }

    /** Starts it behind a script. */
    ServiceNode start(Case c, String command) {
        return start(c, List.of("sh", "-c", "cd \"$0\" && " + command + "; exit $?", folder.toString()));
    }

    ServiceNode start(Case c, List<String> line) {
        return Service.of(c)
                .onLoopback()
                .command(_ -> line)
                .environment(_ -> variables())
                .ready(node -> log(node).contains("after"))
                .start()
                .node(1);
    }

    static List<String> log(ServiceNode node) {
        return Unchecked.get(() -> Files.readAllLines(node.process().log()));
    }

    static int count(ServiceNode node, String line) {
        return Collections.frequency(log(node), line);
    }

    static void awaitMore(ServiceNode node, String line) {
        int before = count(node, line);
        Wait.until(
                "it prints " + line,
                Duration.ofSeconds(30),
                node.process(),
                () -> Seen.when(count(node, line) > before + 3, ""));
    }
}
