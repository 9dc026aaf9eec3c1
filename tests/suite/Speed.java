package suite;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.function.Supplier;
import kit.ChildProcess;
import org.hamcrest.Matcher;

/**
 * Tests of the speed that docs/ promises. Its figures are those of a JVM with both compilers. The JVM of the tests has
 * the first one only and takes two to three times as long, which leaves no room for a slower machine.
 */
public final class Speed {
    /** The tag of tests that bound elapsed time. The bounds need an idle machine, and count when it is named. */
    public static final String BENCHMARK = "benchmark";

    private static final String PROPERTY = "casebook.benchmark";
    private static final int ATTEMPTS = 3;

    private Speed() {}

    static void enableBounds() {
        System.setProperty(PROPERTY, "true");
    }

    /** Asserts a bound that depends on the speed of the machine, in a run of the {@link #BENCHMARK} tag only. */
    public static <T> void bound(String what, T measured, Matcher<? super T> limit) {
        if (Boolean.getBoolean(PROPERTY)) assertThat(what, measured, limit);
    }

    /** Runs the main method of a class in a JVM with both compilers, and fails with its output. */
    public static void withBothCompilers(Class<?> main) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String path = System.getProperty("java.class.path");
        String bounds = "-D" + PROPERTY + "=" + Boolean.getBoolean(PROPERTY);
        var said = ChildProcess.run(ChildProcess.of(java, "-XX:+UseSerialGC", bounds, "-cp", path, main.getName()));
        assertThat(said.text(), said.exitCode(), is(0));
    }

    /** The fastest of three attempts counts: a thread's time includes what other users of its processor take. */
    public static <T> T within(double seconds, Supplier<T> work) {
        if (!Boolean.getBoolean(PROPERTY)) return work.get();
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
