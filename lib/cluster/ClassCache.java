package cluster;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import compile.FileGuard;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Digests;
import kit.Patience;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.cleanup.SharedProcesses;
import kit.os.ClassPath;
import kit.simulated.Simulator;

/**
 * An archive of the classes that a JVM loaded, from which later JVMs of the same program start sooner. It is made from
 * the lists that ordinary runs wrote beside it, also runs that were killed. A failure here costs speed only.
 * A simulation has none, because its content depends on earlier runs.
 */
public record ClassCache(Path file) {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final List<String> UNVERIFIED =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");

    /** The cache for programs whose class path begins with these jars, in a folder of its own below this one. */
    public static ClassCache ofJars(List<Path> jars, Path parent) throws IOException {
        var identity = new StringBuilder(Runtime.version().toString());
        for (Path jar : jars) identity.append(jar).append(Files.getLastModifiedTime(jar));
        String digest = Digests.sha256(identity.toString().getBytes(StandardCharsets.UTF_8));
        return new ClassCache(
                Files.createDirectories(parent.resolve(digest.substring(0, 12))).resolve("server.jsa"));
    }

    /** The options of a JVM that starts from it. Moving it to a random address would cost a tenth of a bare start. */
    public List<String> options() {
        if (Simulator.isInside() || !Files.exists(file)) return List.of();
        return List.of(
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                "-XX:SharedArchiveFile=" + file,
                "-Xlog:disable");
    }

    /** The options by which a JVM lists its classes for it; none once it is made, or could not be. */
    public List<String> listing() {
        if (log().exists()) return List.of();
        return Stream.concat(Stream.of(lists().option()), UNVERIFIED.stream()).toList();
    }

    /** Counts a use, and returns how many there were. */
    public long used() throws IOException {
        return Files.size(Files.writeString(uses(), ".", CREATE, APPEND));
    }

    /**
     * Called before each use of a server: returns the options by which it lists its classes, or starts from the archive.
     * So a user who runs a case or two, or keeps editing the server, does not wait for it. There is one attempt.
     * Classes are verified when they are archived, and not before: that took a fifth of a start of Kafka.
     *
     * @param usesBefore after so many uses the archive costs no more than it would have spared
     */
    public List<String> use(List<String> command, int usesBefore) throws IOException {
        if (Simulator.isInside()) return UNVERIFIED;
        try (var _ = FileGuard.hold(file.resolveSibling("archive.lock"), LIMIT.multipliedBy(2), "makes a cache")) {
            if (log().exists()) return options();
            if (used() <= usesBefore || !lists().areComplete()) return listing();
            Case.prepares("making the class cache of " + command.getLast());
            writeIfUsedSince(0, 1, List.of(), command);
            return options();
        }
    }

    /** Makes it for a program that was used so many times, last after this moment. Returns whether it tried. */
    public boolean writeIfUsedSince(long ms, int leastUses, List<String> before, List<String> command)
            throws IOException {
        File uses = uses().toFile();
        boolean wanted = !log().exists() && uses.length() >= leastUses && uses.lastModified() >= ms;
        if (!wanted || !lists().areComplete()) return false;
        write(before, command, Files.write(Path.of(file + ".list"), lists().merged(ClassPath.in(command))));
        return true;
    }

    /** A writer that a time-out or the next command ends is no attempt. @param before such as nice */
    private void write(List<String> before, List<String> command, Path list) throws IOException {
        Path fresh = Path.of(file + ".fresh");
        var dump = List.of(
                "-Xshare:dump",
                "-XX:+AOTClassLinking",
                "-XX:SharedClassListFile=" + list,
                "-XX:SharedArchiveFile=" + fresh);
        List<String> line = new Program(before).with(command);
        line.addAll(before.size() + 1, dump);
        Process writer = Lifeline.get()
                .start(ChildProcess.of(line).redirectErrorStream(true).redirectOutput(log()));
        SharedProcesses.add(writer.toHandle(), fresh, () -> {
            if (writer.isAlive()) log().delete();
            writer.destroyForcibly();
        });
        Unchecked.await(() -> {
            if (Patience.ends(writer, LIMIT) && writer.exitValue() == 0)
                fresh.toFile().renameTo(file.toFile());
        });
        SharedProcesses.end(writer.toHandle());
    }

    private File log() {
        return file.resolveSibling("archive.log").toFile();
    }

    private Path uses() {
        return file.resolveSibling("uses");
    }

    private ClassLists lists() {
        return new ClassLists(file.getParent());
    }
}
