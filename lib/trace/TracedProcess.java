package trace;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kit.cleanup.Lifeline;
import kit.os.ProcessTable;

/**
 * A server that runs as the child of a shell, and is presented without it. The JDK would mistake each ptrace stop of
 * its own child for that child's end. The server is still a descendant of its tracer, as Yama demands.
 */
public final class TracedProcess extends Process {
    private static final Duration FORK_POLL = Duration.ofNanos(200_000);

    private final Process shell;
    private final ProcessHandle server;
    private final Tracer tracer;

    private TracedProcess(Process shell, ProcessHandle server, Tracer tracer) {
        this.tracer = tracer;
        this.shell = shell;
        this.server = server;
    }

    /** Starts a process that does not outlive this JVM. It is traced if there are listeners. */
    public static Process start(ProcessBuilder builder, List<TraceListener> listeners) throws IOException {
        listeners.forEach(it -> it.prepare(builder));
        if (!listeners.isEmpty() && Tracer.supportsPlatform()) return startTraced(builder, new Tracer(listeners));
        listeners.forEach(it -> it.denied("native programs are traced only on Linux x86-64; use a virtual machine"));
        return Lifeline.get().start(builder);
    }

    private static Process startTraced(ProcessBuilder builder, Tracer tracer) throws IOException {
        if (!builder.redirectInput().equals(ProcessBuilder.Redirect.PIPE))
            throw new IllegalArgumentException("the input of a traced process must be a pipe");
        // a leak sanitizer traces its own process, and fails if that has a tracer already
        if (tracer.hasFilter())
            builder.environment().merge("LSAN_OPTIONS", "detect_leaks=0", (given, added) -> given + ":" + added);
        // The subshell waits for its tracer. The shell's own messages, such as "Killed", stay out of the log.
        String script = "exec 3>&2 2>/dev/null; (read -r CASEBOOK_TRACED && exec %s \"$@\" 2>&3 3>&-); exit $?"
                .formatted(carryOddVariables(builder.environment()));
        List<String> line = new ArrayList<>(List.of("sh", "-c", script, "sh"));
        List<String> command = builder.command();
        line.addAll(command);
        Process shell = Lifeline.get().start(builder.command(line));
        builder.command(command);
        var traced = new TracedProcess(shell, awaitChild(shell), tracer);
        Lifeline.get().watch(traced);
        try {
            tracer.attach(traced.pid());
        } catch (RuntimeException e) {
            traced.destroyForcibly();
            throw e;
        }
        shell.getOutputStream().write('\n');
        shell.getOutputStream().flush();
        return traced;
    }

    /**
     * A shell drops the variables whose names it cannot use. They pass it under other names, and not on its command
     * line, which any user can read. Returns the command that restores them.
     */
    private static String carryOddVariables(Map<String, String> environment) {
        List<String> commands = new ArrayList<>();
        for (String name : List.copyOf(environment.keySet())) {
            if (name.matches("[A-Za-z_]\\w*")) continue;
            String carrier = "CASEBOOK_CARRIED_" + commands.size();
            environment.put(carrier, name + "=" + environment.get(name));
            commands.add("env -u " + carrier + " -- \"$" + carrier + "\"");
        }
        return String.join(" ", commands);
    }

    private static ProcessHandle awaitChild(Process shell) throws IOException {
        while (shell.isAlive()) {
            List<ProcessHandle> family = ProcessTable.withDescendants(shell.toHandle());
            if (family.size() > 1) return family.get(1);
            LockSupport.parkNanos(FORK_POLL.toNanos());
        }
        throw new IOException("the shell exited with code " + shell.exitValue());
    }

    /** Whether this is the shell, which must get none of the server's signals. */
    public boolean isWrapper(ProcessHandle process) {
        return process.pid() == shell.pid();
    }

    /** Whether a signal has stopped this process or descendant, although the system shows it only as traced. */
    public boolean isPaused(long process) {
        return tracer.isPaused(process);
    }

    @Override
    public ProcessHandle toHandle() {
        return server;
    }

    @Override
    public void destroy() {
        server.destroy();
    }

    @Override
    public Process destroyForcibly() {
        server.destroyForcibly();
        return this;
    }

    @Override
    public boolean isAlive() {
        return shell.isAlive();
    }

    @Override
    public int exitValue() {
        return shell.exitValue();
    }

    @Override
    public int waitFor() throws InterruptedException {
        return shell.waitFor();
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return shell.waitFor(timeout, unit);
    }

    @Override
    public CompletableFuture<Process> onExit() {
        return shell.onExit().thenApply(_ -> this);
    }

    @Override
    public OutputStream getOutputStream() {
        return shell.getOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return shell.getInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return shell.getErrorStream();
    }
}
