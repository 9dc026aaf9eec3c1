package runner;

import cluster.ClassCache;
import cluster.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kit.ChildProcess;
import kit.Repository;

/**
 * The class caches of the kit and of servers, which a {@link WarmJvm} has written while it waits: by a process that
 * gives way to all others and ends when a command comes. So no command takes longer for the sake of later ones.
 */
final class IdleCaches {
    /** Named by {@code ./jbang}. Beside it is the list of classes that a JVM writes which began without it. */
    private static final String KIT = System.getProperty("casebook.image");
    private static final List<String> NICE = List.of("nice", "-n", "19");

    private IdleCaches() {}

    /** For a worker. */
    static List<String> options() { return KIT == null ? List.of() : new ClassCache(Path.of(KIT)).options(); }

    /** Writes one that is missing: of a server that was used since this moment, else that of the kit, if wanted. */
    static void writeOne(Repository repository, long sinceMs, boolean ofKit) throws IOException {
        for (Script server : Script.built(repository).toList())
            if (server.cache().writeIfUsedSince(sinceMs, NICE, server.words())) return;
        Path classes = Path.of(KIT + ".classes");
        if (!ofKit || !Files.exists(classes)) return;
        new ClassCache(Path.of(KIT)).write(NICE, ChildProcess.java("--enable-native-access=ALL-UNNAMED",
            "-Xlog:disable", "-cp", System.getProperty("java.class.path")), classes);
        Files.deleteIfExists(classes);
    }
}
