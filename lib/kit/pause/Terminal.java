package kit.pause;

import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.SetupError;
import kit.Unchecked;
import kit.cleanup.CommandEnd;
import kit.cleanup.Lifeline;
import kit.cli.Ink;
import kit.os.OperatingSystem;

/**
 * The terminal in which the command was typed.
 *
 * @param device its file, for a daemon or a worker; empty where it is this JVM's standard input and output
 */
public record Terminal(Optional<File> device) {
    private static final List<String> KEY_BY_KEY =
            List.of("-icanon", "-echo", "-isig", "-iexten", "-icrnl", "-ixon", "min", "1", "time", "0");

    /** Empty unless both the input and the output of the command are a terminal. */
    public static Optional<Terminal> ofCommand() {
        String told = System.getProperty(Ink.TERMINAL);
        if (told != null) return told.isEmpty() ? Optional.empty() : Optional.of(at(told));
        boolean isTerminal = System.console() != null && System.console().isTerminal();
        return isTerminal ? Optional.of(new Terminal(Optional.empty())) : Optional.empty();
    }

    public static Terminal at(String device) {
        return new Terminal(Optional.of(new File(device)));
    }

    /** The file by which another process opens it. */
    public String path() {
        return device.map(File::toString).orElseGet(() -> output("tty", List.of()));
    }

    /** The size in characters. Both numbers are zero if the terminal does not know it. */
    public record Size(int rows, int columns) {}

    public Size size() {
        String[] numbers = output("stty", List.of("size")).split(" ");
        return new Size(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
    }

    private String output(String program, List<String> arguments) {
        ChildProcess.Said said = Unchecked.get(
                "cannot use the terminal; as another user than its owner, run the case alone with CASEBOOK_WARM=no",
                () -> ChildProcess.run(reading(program, arguments)));
        if (said.exitCode() != 0) throw new SetupError("cannot use the terminal: " + said.text());
        return said.text().strip();
    }

    /** A daemon is a background job of the terminal's session, and would be stopped if it read there. */
    private ProcessBuilder reading(String program, List<String> arguments) {
        List<String> session = device.isPresent() ? OperatingSystem.ownSession() : List.of();
        List<String> line = Stream.of(session, List.of(program), arguments)
                .flatMap(List::stream)
                .toList();
        return ChildProcess.of(line).redirectInput(device.map(Redirect::from).orElse(Redirect.INHERIT));
    }

    /** Takes it over for a line editor, until the result is closed. */
    public Raw open() throws IOException {
        return new Raw(this);
    }

    /** Each key arrives at once, also Ctrl-C. A child reads them, since a blocked read of Java cannot be ended. */
    public static final class Raw implements AutoCloseable {
        private final Terminal terminal;
        private final String settings;
        private final PrintStream screen;
        private final Process keys;
        private final Thread atExit = new Thread(this::restore, "terminal");

        private Raw(Terminal terminal) throws IOException {
            this.terminal = terminal;
            settings = terminal.output("stty", List.of("-g"));
            var file = terminal.device.isPresent()
                    ? new FileOutputStream(terminal.device.get())
                    : new FileOutputStream(FileDescriptor.out);
            screen = new PrintStream(file, true, StandardCharsets.UTF_8);
            terminal.output("stty", KEY_BY_KEY);
            keys = Lifeline.get().start(terminal.reading("cat", List.of()));
            Runtime.getRuntime().addShutdownHook(atExit);
        }

        public InputStream keys() {
            return keys.getInputStream();
        }

        public PrintStream screen() {
            return screen;
        }

        private void restore() {
            keys.toHandle().destroyForcibly();
            Unchecked.await(keys::waitFor);
            // its window may have been closed
            Unchecked.orElse("", SetupError.class, () -> terminal.output("stty", List.of(settings)));
        }

        @Override
        public void close() {
            restore();
            CommandEnd.removeHook(atExit);
            if (terminal.device.isPresent()) screen.close();
        }
    }
}
