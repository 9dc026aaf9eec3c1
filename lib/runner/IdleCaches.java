package runner;

import cluster.ClassCache;
import cluster.Script;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kit.ChildProcess;
import kit.Repository;
import kit.Unchecked;
import kit.os.ClassPath;

/**
 * The class caches of the kit and of servers, which a {@link WarmJvm} has written while it waits: by a process that
 * gives way to all others and ends when a command comes. So no command takes longer for the sake of later ones.
 */
final class IdleCaches {
    /** Named by {@code ./jbang}, which empties its folder for each new kit. */
    private static final Optional<ClassCache> KIT = Optional.ofNullable(System.getProperty("casebook.image"))
            .map(Path::of)
            .map(ClassCache::new);

    private static final List<String> NICE = List.of("nice", "-n", "19");

    private IdleCaches() {}

    /** For a worker: it begins with the cache of the kit, or lists its classes for one. */
    static List<String> options() {
        return KIT.map(kit -> kit.options().isEmpty() ? kit.listing() : kit.options())
                .orElse(List.of());
    }

    static void kitIsUsed() {
        KIT.ifPresent(kit -> Unchecked.quietly(kit::used));
    }

    /** Writes one that is missing, of a server or else of the kit, if that was used since this moment. */
    static void writeOne(Repository repository, long sinceMs) throws IOException {
        if (writeForServer(repository, sinceMs) || KIT.isEmpty()) return;
        var line = ChildProcess.java("--enable-native-access=ALL-UNNAMED", "-cp", ClassPath.OWN);
        KIT.get().writeIfUsedSince(sinceMs, Script.A_FEW_USES, NICE, line);
    }

    /** A server's cache takes a few seconds, so one use is enough. Returns whether a server lacked one. */
    static boolean writeForServer(Repository repository, long sinceMs) throws IOException {
        for (Script server : Script.built(repository).toList())
            if (server.cache().writeIfUsedSince(sinceMs, 1, NICE, server.words())) return true;
        return false;
    }
}
