package runner;

import cluster.ClassCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import kit.ChildProcess;
import kit.Lifeline;
import kit.SharedProcesses;

/**
 * An archive of the classes that JVMs of the kit load, with which they begin. A {@link WarmJvm} that waits has it
 * written, by a process that gives way to all others and ends when a command comes. So no command takes longer
 * for the sake of later ones. What fails here costs speed only.
 */
final class KitImage {
    /** Named by {@code ./jbang}. Beside it is the list of classes that a JVM writes which began without it. */
    private static final String FILE = System.getProperty("casebook.image");

    private KitImage() {}

    /** For a worker. */
    static List<String> options() { return FILE == null ? List.of() : new ClassCache(Path.of(FILE)).options(); }

    /** Returns when it is written, or a command has come. Does nothing where this JVM began with one. */
    static void write() throws IOException, InterruptedException {
        Path classes = Path.of(FILE + ".classes");
        if (!Files.exists(classes)) return;
        Path fresh = Path.of(FILE + ".fresh");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> line = new ArrayList<>(List.of("nice", "-n", "19", java, "-Xshare:dump"));
        line.addAll(List.of("-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + fresh));
        line.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--enable-native-access=ALL-UNNAMED"));
        line.addAll(List.of("-Xlog:disable", "-cp", System.getProperty("java.class.path")));
        Process writer = Lifeline.get().start(ChildProcess.of(line).redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD));
        SharedProcesses.add(writer.toHandle(), fresh, writer::destroyForcibly);
        if (writer.waitFor() == 0) fresh.toFile().renameTo(Path.of(FILE).toFile());
        SharedProcesses.end(writer.toHandle());
        Files.deleteIfExists(classes);
    }
}
