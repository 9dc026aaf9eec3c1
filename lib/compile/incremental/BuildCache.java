package compile.incremental;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A folder for each build, named after the digests of its inputs. A jar appears there atomically and never changes,
 * so concurrent and killed builds cannot leave stale classes, and a running JVM keeps the kit that it started with.
 */
record BuildCache(Path root) {
    /** The time of this file is that of the last start. {@code ./jbang} sets it, too. */
    static final String USED = "used";

    static final int ALWAYS_KEPT = 20;
    /** Beyond so many, only the builds on the class path of a running JVM stay. */
    static final int MOST_KEPT = 40;
    /** A long hunt still starts JVMs from its jar. */
    static final Duration KEPT_AFTER_USE = Duration.ofDays(3);

    private static final int BASES_CONSIDERED = 8;

    private record Entry(File folder, long usedMillis) {}

    /** Creates the folder of a build, and marks it as used. */
    Path use(String environment, String content) throws IOException {
        Path folder = Files.createDirectories(root.resolve(environment + "-" + content));
        Files.write(folder.resolve(USED), new byte[0]);
        return folder;
    }

    /** Spares a second start the same work. The system releases the lock of a killed process. */
    static FileChannel lock(Path folder, Runnable beforeWaiting) throws IOException {
        FileChannel channel = FileChannel.open(folder.resolve("lock"), CREATE, WRITE);
        if (channel.tryLock() == null) {
            beforeWaiting.run();
            channel.lock();
        }
        return channel;
    }

    /** The jars that were last used with this environment, the latest first. */
    List<Path> recent(String environment, String jarName) {
        return latestFirst()
                .filter(entry -> entry.folder.getName().startsWith(environment))
                .map(entry -> entry.folder.toPath().resolve(jarName))
                .filter(Files::exists)
                .limit(BASES_CONSIDERED)
                .toList();
    }

    void prune() {
        long limit = System.currentTimeMillis() - KEPT_AFTER_USE.toMillis();
        List<Entry> all = latestFirst().toList();
        List<String> commands = all.size() <= MOST_KEPT ? List.of() : runningCommands();
        for (int i = ALWAYS_KEPT; i < all.size(); i++) {
            File folder = all.get(i).folder;
            boolean isSurplus = i >= MOST_KEPT && commands.stream().noneMatch(it -> it.contains(folder.getName()));
            if (!isSurplus && all.get(i).usedMillis >= limit) continue;
            list(folder).forEach(File::delete);
            folder.delete();
        }
    }

    private static List<String> runningCommands() {
        return ProcessHandle.allProcesses()
                .flatMap(process -> process.info().commandLine().stream())
                .toList();
    }

    private Stream<Entry> latestFirst() {
        return list(root.toFile())
                .map(folder -> new Entry(folder, new File(folder, USED).lastModified()))
                .filter(entry -> entry.usedMillis > 0)
                .sorted(Comparator.comparingLong(Entry::usedMillis).reversed());
    }

    private static Stream<File> list(File folder) {
        return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of);
    }

    /** A damaged file gives a text that matches nothing, and no error. */
    static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    /** Writes a file atomically, also across a power loss. */
    static void publish(Path file, byte[] content) throws IOException {
        Files.createDirectories(file.getParent());
        Path partial = file.resolveSibling(ProcessHandle.current().pid() + "-" + System.nanoTime() + ".part");
        try {
            Files.write(partial, content, CREATE_NEW, WRITE, SYNC);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
