package systems.declared;

import deploy.guard.WriteGuard;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Patience;
import kit.TextFile;
import kit.cleanup.Lifeline;
import kit.os.ProcessTable;

/** Runs the shell lines and test commands of one cluster, in the driver's folder, which they cannot change. */
final class Programs implements AutoCloseable {
    private static final Set<Integer> CANNOT_START = Set.of(126, 127);
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration LAST_WORDS = Duration.ofSeconds(2);
    private static final int ERROR_BYTES = 2000;

    private final Path directory;
    private final WriteGuard guard;
    private final Path outputs;
    private final Map<String, String> environment;
    private final AtomicInteger starts = new AtomicInteger();
    private final Set<Process> running = ConcurrentHashMap.newKeySet();

    Programs(Case c, SystemFile file, Map<String, String> environment) {
        this.environment = environment;
        directory = file.folder();
        outputs = c.workspace().freshDataFolder("requests");
        guard = WriteGuard.of(c, SystemCluster.userFolders(file), c.workspace().dataFolder());
    }

    /** With {@code quiet}, a program that has printed nothing for so long is stopped, and counts as a success. */
    Response run(List<String> line, Map<String, String> variables, Optional<Duration> quiet)
            throws IOException, InterruptedException {
        Path output = outputs.resolve(starts.incrementAndGet() + ".out");
        Path errors = Path.of(output + ".err");
        ProcessBuilder command = ChildProcess.of(line)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        command.environment().put("PYTHONUNBUFFERED", "1");
        command.environment().putAll(environment);
        command.environment().putAll(variables);
        Process process = Lifeline.get().start(guard.protect(command));
        running.add(process);
        try {
            boolean hasEnded = awaitEnd(process, output, quiet);
            if (!hasEnded) stop(process);
            requireFit(output);
            String text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            if (!hasEnded) return new Response(Response.Kind.SUCCESS, "stopped when it was quiet", text);
            return responseOf(process.exitValue(), errors, text);
        } finally {
            kill(process);
            running.remove(process);
            Files.deleteIfExists(output);
            Files.deleteIfExists(errors);
        }
    }

    private static Response responseOf(int exitCode, Path errors, String text) {
        if (exitCode == 0) return new Response(Response.Kind.SUCCESS, "exit code 0", text);
        List<String> said = TextFile.tail(errors, ERROR_BYTES);
        String lastLines = String.join("\n", said.subList(Math.max(0, said.size() - 3), said.size()));
        return new Response(
                CANNOT_START.contains(exitCode) ? Response.Kind.MISTAKE : Response.Kind.FAILURE,
                "exit code " + exitCode + (lastLines.isBlank() ? "" : ", " + lastLines),
                text);
    }

    /** Returns false once it is quiet. */
    private static boolean awaitEnd(Process process, Path output, Optional<Duration> quiet)
            throws IOException, InterruptedException {
        long size = 0;
        Optional<Patience> silence = quiet.map(Patience::of);
        while (!process.waitFor(LOOK)) {
            long now = requireFit(output);
            if (now > size) silence = quiet.map(Patience::of);
            size = now;
            if (silence.filter(Patience::isOver).isPresent()) return false;
        }
        return true;
    }

    private static long requireFit(Path output) throws IOException {
        long size = Files.size(output);
        if (size > Transport.MAX_ANSWER_BYTES) throw Transport.tooLarge();
        return size;
    }

    /** A consumer may still have to flush what it has taken. */
    private static void stop(Process process) {
        List<ProcessHandle> family = familyOf(process);
        family.forEach(ProcessHandle::destroy);
        Patience.lastWhile(alive -> alive, LAST_WORDS, () -> !family.stream().allMatch(ProcessTable::isGone));
        family.forEach(ProcessHandle::destroyForcibly);
    }

    private static void kill(Process process) {
        if (process.isAlive()) familyOf(process).forEach(ProcessHandle::destroyForcibly);
    }

    private static List<ProcessHandle> familyOf(Process process) {
        return Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
    }

    void killAll() {
        running.forEach(Programs::kill);
    }

    @Override
    public void close() {
        killAll();
    }
}
