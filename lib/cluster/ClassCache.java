package cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.ChildProcess;
import kit.Leftovers;
import kit.Lifeline;
import kit.Patience;
import kit.SharedProcesses;
import kit.Unchecked;

/**
 * An archive of the classes that a JVM loaded, from which later JVMs of the same program start sooner. It is made from
 * a list that an ordinary run wrote, also one that was killed. A failure here costs speed only.
 */
public record ClassCache(Path file) {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String LIST = ".classes";
    private static final long QUIET_MS = 20_000;

    /** The options of a JVM that starts from it. Moving it to a random address would cost a tenth of a bare start. */
    public List<String> options() {
        if (!Files.exists(file)) return List.of();
        return List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0", "-XX:SharedArchiveFile=" + file, "-Xlog:disable");
    }

    /**
     * Called before each use of a server: returns the options by which it lists its classes, until the archive is made.
     * So a user who runs a case or two, or keeps editing the server, does not wait for it. There is one attempt.
     * Classes are verified when they are archived, and not before: that took a fifth of a start of Kafka.
     *
     * @param usesBefore after so many uses the archive costs no more than it would have spared
     */
    List<String> use(List<String> command, int usesBefore) throws IOException {
        try (var _ = FileGuard.hold(file.resolveSibling("archive.lock"), LIMIT.multipliedBy(2), "makes a cache")) {
            if (log().exists()) return List.of();
            long uses = Files.size(Files.writeString(file.resolveSibling("uses"), ".", CREATE, APPEND));
            if (uses <= usesBefore || list().isEmpty())
                return List.of("-XX:DumpLoadedClassList=" + file.resolveSibling("%p" + LIST),
                    "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");
            Case.prepares("making the class cache of " + command.getLast());
            writeIfUsedSince(0, List.of(), command);
            return List.of();
        }
    }

    /** Makes it for a server that was used a few times, last after this moment. Returns whether it tried. */
    public boolean writeIfUsedSince(long ms, List<String> before, List<String> command) throws IOException {
        File uses = file.resolveSibling("uses").toFile();
        if (log().exists() || uses.length() < Script.A_FEW_USES || uses.lastModified() < ms) return false;
        Optional<Path> list = list();
        if (list.isPresent()) write(before, command, list.get());
        return list.isPresent();
    }

    /** Makes it. A writer that a time-out or the next command ends is no attempt. @param before such as nice */
    public void write(List<String> before, List<String> command, Path list) throws IOException {
        Path fresh = Path.of(file + ".fresh");
        var dump = List.of("-Xshare:dump", "-XX:+AOTClassLinking", "-XX:SharedClassListFile=" + list,
            "-XX:SharedArchiveFile=" + fresh);
        List<String> line = new Program(before).with(command);
        line.addAll(before.size() + 1, dump);
        Process writer = Lifeline.get().start(ChildProcess.of(line).redirectErrorStream(true).redirectOutput(log()));
        SharedProcesses.add(writer.toHandle(), fresh, () -> {
            if (writer.isAlive()) log().delete();
            writer.destroyForcibly();
        });
        Unchecked.await(() -> {
            if (Patience.ends(writer, LIMIT) && writer.exitValue() == 0) fresh.toFile().renameTo(file.toFile());
        });
        SharedProcesses.end(writer.toHandle());
    }

    private File log() { return file.resolveSibling("archive.log").toFile(); }

    private Optional<Path> list() {
        return Leftovers.entries(file.getParent()).stream().filter(f -> f.toString().endsWith(LIST))
            .max(Comparator.comparingLong(f -> f.toFile().length())).filter(ClassCache::isComplete);
    }

    /** Whether the process that it is named after has ended, or loads no more classes: a shared server stays. */
    private static boolean isComplete(Path list) {
        long pid = Long.parseLong(list.toFile().getName().replaceAll("\\D", ""));
        return ProcessHandle.of(pid).isEmpty() || list.toFile().lastModified() < System.currentTimeMillis() - QUIET_MS;
    }
}
