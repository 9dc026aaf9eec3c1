package runner.shell;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import jdk.jshell.tool.JavaShellToolBuilder;
import kit.os.ClassPath;
import kit.pause.Terminal;

/** One JShell in this JVM, so that its lines see the case's objects. It ends at {@code /exit} or with its input. */
record Session(Bindings bindings, Optional<CaseSaver> saver) {
    /** Settings and typed lines, for the next pause. Without it, JShell writes the user's Java preferences. */
    private static final Map<String, String> PREFERENCES = new HashMap<>();

    private static final int USUAL_COLUMNS = 80;
    private static final int USUAL_ROWS = 24;

    /** Runs the prompt. The output of the typed lines reaches the terminal even when the case runs in a worker. */
    void run(String greeting, Terminal terminal) throws Exception {
        var tool = JavaShellToolBuilder.builder().interactiveTerminal(true);
        Terminal.Size size = terminal.size();
        if (size.columns() > 0 && size.rows() > 0) tool.windowSize(size.columns(), size.rows());
        else tool.windowSize(USUAL_COLUMNS, USUAL_ROWS);
        PrintStream out = System.out;
        PrintStream err = System.err;
        try (Terminal.Raw raw = terminal.open()) {
            System.setOut(raw.screen());
            System.setErr(raw.screen());
            start(tool, greeting, ShellInput.inKeys(raw.keys(), saver), raw.screen());
        } finally {
            System.setOut(out);
            System.setErr(err);
        }
    }

    /** For lines from a pipe or a file. */
    void run(String greeting, InputStream lines, PrintStream out) throws Exception {
        var tool = JavaShellToolBuilder.builder().interactiveTerminal(false);
        start(tool, greeting, ShellInput.inLines(lines, saver), out);
    }

    private void start(JavaShellToolBuilder tool, String greeting, InputStream in, PrintStream out) throws Exception {
        out.println(greeting);
        Path startup = Files.writeString(bindings.c().workspace().privateFile("startup.jsh"), bindings.install());
        tool.in(in, InputStream.nullInputStream())
                .out(out, prompts(out), out)
                .err(out)
                .persistence(PREFERENCES)
                .start(
                        "--execution",
                        SnippetExecution.NAME,
                        "--class-path",
                        ClassPath.OWN,
                        "--startup",
                        startup.toString(),
                        "--feedback",
                        "normal");
    }

    /** A case is saved before the prompt that follows the command. JShell closes this stream, but not the screen. */
    private PrintStream prompts(PrintStream screen) {
        var prompts = new OutputStream() {
            @Override
            public void write(int next) throws IOException {
                if (saver.isPresent()) saver.get().finishSaves().forEach(screen::println);
                screen.write(next);
            }

            @Override
            public void flush() {
                screen.flush();
            }
        };
        return new PrintStream(prompts, true, StandardCharsets.UTF_8);
    }
}
