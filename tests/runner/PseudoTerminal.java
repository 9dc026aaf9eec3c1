package runner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kit.cli.CommandText;

/** (Linux: it needs script of util-linux.) A command in a terminal of its own, and a person who types there. */
public final class PseudoTerminal implements AutoCloseable {
    private static final int LIMIT_SECONDS = 200;
    private static final int POLL_MS = 20;

    private final Process process;
    private final Path screen;
    private int seen;

    /** The screen ends with the terminal's settings after the command. */
    public PseudoTerminal(ProcessBuilder command, Path screen) throws IOException {
        String line = command.command().stream().map(CommandText::quoted).collect(Collectors.joining(" "));
        command.command("script", "-qefc", line + "; code=$?; stty -a; exit $code", "/dev/null");
        command.environment().putAll(Map.of("SHELL", "/bin/sh", "NO_COLOR", "1"));
        this.screen = screen;
        process = command.redirectErrorStream(true)
                .redirectOutput(screen.toFile())
                .start();
    }

    /** Without carriage returns and escape sequences. */
    public String screen() throws IOException {
        return new String(Files.readAllBytes(screen), StandardCharsets.UTF_8)
                .replaceAll("\\e\\[[0-9;?]*[A-Za-z]|\r", "");
    }

    /** Waits for a text that follows the one that was last waited for. */
    public PseudoTerminal await(String text) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_SECONDS);
        for (boolean isLast = false; screen().indexOf(text, seen) < 0; ) {
            if (isLast) throw new AssertionError("no '" + text + "' in:\n" + screen());
            isLast = !process.isAlive() || System.nanoTime() > deadline;
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
        seen = screen().indexOf(text, seen) + text.length();
        return this;
    }

    public PseudoTerminal type(String keys) throws IOException {
        process.getOutputStream().write(keys.getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().flush();
        return this;
    }

    /** Types a line at JShell's next prompt. */
    public PseudoTerminal enter(String line) throws IOException, InterruptedException {
        return await("jshell> ").type(line + "\r");
    }

    public int exitCode() throws IOException, InterruptedException {
        if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) throw new AssertionError("it runs on:\n" + screen());
        return process.exitValue();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}
