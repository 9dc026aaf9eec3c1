package simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kit.ChildProcess;
import kit.Repository;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.Namespaces;
import simulation.kernel.CallLog;
import simulation.kernel.Ending;
import trace.Tracer;

/** Builds the C programs in {@code programs}, and runs commands on the real kernel and in a simulation. */
public final class Programs {
    private static final Map<String, Path> COMPILED = new HashMap<>();
    private static final String REAL_SECONDS = "300";
    private static Boolean hasNamespaces;

    public record Run(Outcome outcome, String output) {
        /** Returns the output of a command that must have succeeded. */
        public String successfulOutput() {
            assertEquals(Ending.EXITED, outcome.ending(), () -> outcome.reason() + "\n" + output);
            assertEquals(0, outcome.exitCode(), output);
            return output;
        }
    }

    private Programs() {}

    public static synchronized void assumeSupported() {
        assumeTrue(Tracer.supportsPlatform(), "needs Linux x86-64");
        if (hasNamespaces == null) hasNamespaces = succeeds(Namespaces.program("unshare"), "-rn", "true");
        assumeTrue(hasNamespaces, "needs user namespaces");
    }

    private static boolean succeeds(String... command) {
        return Unchecked.orElse(
                false, () -> ChildProcess.run(ChildProcess.of(command)).exitCode() == 0);
    }

    /** Compiles {@code programs/NAME.c}, once in this JVM. */
    public static synchronized Path compile(String name) {
        assumeSupported();
        return COMPILED.computeIfAbsent(name, _ -> {
            assumeTrue(succeeds("gcc", "--version"), "needs gcc");
            Path source = Repository.find().root().resolve("tests/simulation/programs/" + name + ".c");
            Path program = Lifeline.get().newFolder("casebook-program-").resolve(name);
            output(ChildProcess.of("gcc", "-g", "-pthread", "-o", program.toString(), source.toString()));
            return program;
        });
    }

    /** Runs the command in an empty folder and in namespaces of its own, whose only network is loopback. */
    public static String real(List<String> command) {
        assumeSupported();
        List<String> line = new ArrayList<>(List.of("timeout", "-sKILL", REAL_SECONDS));
        line.addAll(List.of(Namespaces.program("unshare"), "-rnipf", "--mount-proc", "--kill-child"));
        String script = "\"$0\" link set lo up && env --default-signal \"$@\" </dev/null; exit $?";
        line.addAll(List.of("sh", "-c", script, Namespaces.program("ip")));
        line.addAll(command);
        return output(ChildProcess.of(line)
                .directory(Lifeline.get().newFolder("casebook-real-").toFile()));
    }

    private static String output(ProcessBuilder builder) {
        return Unchecked.get(() -> {
            Process process = builder.redirectErrorStream(true).start();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(0, process.waitFor(), builder.command() + "\n" + text);
            return text;
        });
    }

    public static Run simulate(long seed, String... command) {
        return simulate(Simulation.of(List.of(command)).seed(seed));
    }

    public static Run simulate(Simulation simulation) {
        assumeSupported();
        var output = new ByteArrayOutputStream();
        return new Run(simulation.output(output).run(), output.toString(StandardCharsets.UTF_8));
    }

    /** Runs it twice, and names the first call in which the runs differ. */
    public static Run assertRepeatable(Simulation simulation) {
        Path folder = Lifeline.get().newFolder("casebook-calls-");
        Run first = simulate(simulation.callLog(folder.resolve("first")));
        Run second = simulate(simulation.callLog(folder.resolve("second")));
        assertEquals(
                first.outcome().hash(),
                second.outcome().hash(),
                () -> CallLog.firstDifference(folder.resolve("first"), folder.resolve("second"))
                        .orElseThrow());
        return first;
    }

    /** The program must succeed with the same output on the real kernel and in two equal simulated runs. */
    public static String assertSameAsLinux(String name, String... arguments) {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(compile(name).toString());
        String expected = real(command);
        assertFalse(expected.isBlank(), "the program prints its observations");
        assertEquals(expected, assertRepeatable(Simulation.of(command).seed(1)).successfulOutput());
        return expected;
    }
}
