package runner;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import kit.Surroundings;
import kit.cleanup.CommandEnd;
import runner.commands.CasebookCommand;

/** Runs run_all again and again, as lines of its standard input ask, each time as a process of its own would; see {@link Premises}. */
final class RunAllAgain {
    /** Before the exit code on standard output. */
    static final String ENDED = "@ended ";
    /** In the working directory: what the last run said. */
    static final String OUTPUT = "output";

    private static final int BROKEN = 1; // as of a JVM whose main method throws

    private RunAllAgain() {}

    public static void main(String[] args) throws IOException {
        PrintStream answers = System.out;
        var orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        System.setIn(InputStream.nullInputStream());
        Surroundings.settle();
        CommandEnd.returnsHere();
        for (String line = orders.readLine(); line != null; line = orders.readLine()) {
            int exitCode = run(new ObjectMapper().readValue(line, String[].class), answers.charset());
            answers.println("\n" + ENDED + exitCode);
        }
        System.exit(0); // whatever threads a run has left
    }

    private static int run(String[] arguments, Charset charset) throws IOException {
        try (var output = new PrintStream(new FileOutputStream(OUTPUT), true, charset)) {
            System.setOut(output);
            System.setErr(output);
            return CasebookCommand.execute(arguments, output, output);
        } catch (RuntimeException | Error e) {
            e.printStackTrace();
            return BROKEN;
        }
    }
}
