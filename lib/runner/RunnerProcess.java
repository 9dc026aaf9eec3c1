package runner;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Repository;
import kit.Unchecked;
import kit.cleanup.CommandEnd;
import kit.cleanup.Lifeline;
import kit.os.ClassPath;
import kit.text.Json;

/** A run of run_all.java in a child process, which ends with this JVM. */
public final class RunnerProcess {
    private static final long CLEANUP_SECONDS = 30;

    private RunnerProcess() {}

    /** A run that prints events. */
    public static ProcessBuilder command(Repository repository, List<String> arguments) {
        return casebook(
                repository,
                Stream.concat(Stream.of("--format", "json"), arguments.stream()).toList());
    }

    /** The child uses this JVM's kit, so that nothing is rebuilt between two measurements. */
    static ProcessBuilder casebook(Repository repository, List<String> arguments) {
        Path root = repository.root();
        List<String> line = new ArrayList<>(ChildProcess.java("-cp", ClassPath.OWN, ScriptStart.class.getName()));
        line.addAll(List.of(root.toString(), root.resolve("run_all.java").toString()));
        line.addAll(arguments);
        ProcessBuilder command = ChildProcess.of(line);
        command.environment().put("CI", "true"); // no daemon
        return command;
    }

    /**
     * Returns the exit code. After Ctrl-C it does not return, so a partial run is never taken for a result.
     *
     * @param listener gets each event, and returns whether the run should go on
     */
    public static int run(ProcessBuilder command, Duration limit, Predicate<JsonNode> listener) {
        return readLines(
                command,
                limit,
                System.err,
                line -> !isEvent(line) || listener.test(Unchecked.get(() -> Json.MAPPER.readTree(line))));
    }

    /** The same for any output. Standard error goes to the stream, unless the command redirects it. */
    static int readLines(ProcessBuilder command, Duration limit, PrintStream err, Predicate<String> listener) {
        return Unchecked.get("cannot run the cases", () -> {
            Process process = Lifeline.get().start(command);
            var errors = Thread.ofPlatform()
                    .daemon()
                    .start(() ->
                            Unchecked.quietly(() -> process.getErrorStream().transferTo(err)));
            var onSignal = new Thread(() -> stop(process), "stop-runner");
            unlessShuttingDown(() -> Runtime.getRuntime().addShutdownHook(onSignal));
            var stopRequest =
                    new CompletableFuture<Void>().completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS);
            // a second later, so that a hunt has written its finding
            var _ = stopRequest.thenRunAsync(
                    () -> stop(process), CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
            try (var events = process.inputReader(StandardCharsets.UTF_8)) {
                for (String line = events.readLine(); line != null; line = events.readLine())
                    if (!listener.test(line)) stopRequest.complete(null);
                var _ = errors.join(Duration.ofSeconds(1));
                return process.waitFor();
            } finally {
                stop(process);
                unlessShuttingDown(() -> Runtime.getRuntime().removeShutdownHook(onSignal));
            }
        });
    }

    /** A JVM prints its own warnings to standard output, too. */
    private static boolean isEvent(String line) {
        return line.startsWith("{") && line.endsWith("}");
    }

    private static void unlessShuttingDown(Runnable changeHooks) {
        try {
            changeHooks.run();
        } catch (IllegalStateException e) {
            CommandEnd.await();
        }
    }

    /** Signals go through the handle, which leaves the pipe open for the last events. */
    private static void stop(Process process) {
        process.toHandle().destroy();
        if (!Unchecked.get(() -> process.waitFor(CLEANUP_SECONDS, TimeUnit.SECONDS)))
            process.toHandle().destroyForcibly();
    }
}
