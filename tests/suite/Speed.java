package suite;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.function.Supplier;
import kit.ChildProcess;

/**
 * Tests of the speed that docs/ promises. Its figures are those of a JVM with both compilers. The JVM of the tests has
 * the first one only and takes two to three times as long, which leaves no room for a slower machine.
 */
public final class Speed {
    private static final int ATTEMPTS = 3;

    private Speed() {}

    /** Runs the main method of a class in a JVM with both compilers, and fails with its output. */
    public static void withBothCompilers(Class<?> main) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String path = System.getProperty("java.class.path");
        var said = ChildProcess.run(ChildProcess.of(java, "-XX:+UseSerialGC", "-cp", path, main.getName()));
        assertThat(said.text(), said.exitCode(), is(0));
    }

    /** The fastest of three attempts counts: a thread's time includes what other users of its processor take. */
    public static <T> T within(double seconds, Supplier<T> work) {
        T result = null;
        double fastest = Double.MAX_VALUE;
        for (int i = 0; i < ATTEMPTS && fastest > seconds; i++) {
            long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            result = work.get();
            fastest = Math.min(fastest, (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e9);
        }
        assertThat("seconds on one core", fastest, lessThan(seconds));
        return result;
    }
}
