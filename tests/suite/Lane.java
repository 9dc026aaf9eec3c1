package suite;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.ChildProcess;

/** A {@link TestJvm} as whoever started it sees it. Used by one thread. */
final class Lane implements AutoCloseable {
    private final List<String> names;
    private Process process;
    private PrintWriter classes;
    private BufferedReader output;

    /** @param names as {@link Wanted} has them */
    Lane(List<String> names) {
        this.names = names;
    }

    /** Runs the tests of one class. A test that ends its JVM is a failure, and the next class gets another JVM. */
    ClassResult run(String className) {
        long startNanos = System.nanoTime();
        try {
            if (process == null) start();
            classes.println(className);
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                Optional<ClassResult> result = ClassResult.in(line);
                if (result.isPresent()) return result.get();
            }
            return lost(className, startNanos);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ClassResult lost(String className, long startNanos) {
        int exitCode = process.onExit().join().exitValue();
        process = null;
        return ClassResult.lost(
                className, (System.nanoTime() - startNanos) / 1e9, "its JVM ended with exit code " + exitCode);
    }

    private void start() throws IOException {
        List<String> line = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> !option.contains("Archive"))
                .forEach(line::add);
        line.addAll(List.of("-cp", System.getProperty("java.class.path"), TestJvm.class.getName()));
        line.addAll(names);
        process = ChildProcess.of(line)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        classes = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
        output = process.inputReader(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        if (process == null) return;
        classes.println(TestJvm.END);
        process.onExit().join();
    }
}
