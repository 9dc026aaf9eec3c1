package simulation.machine;

import java.nio.file.Path;
import java.util.List;
import kit.TextFile;
import kit.Unchecked;

/** The size of the simulated machine. Nothing enforces the amounts. */
final class Hardware {
    static final int PAGE_BYTES = 4096;
    static final long MEMORY_BYTES = 8L << 30;
    static final long FREE_MEMORY_BYTES = 7L << 30;
    static final long DISK_BYTES = 256L << 30;
    static final long FREE_DISK_BYTES = 240L << 30;
    /** The release is the real one, since most calls reach the real kernel. */
    static final String KERNEL_RELEASE = System.getProperty("os.version");

    static final String KERNEL_VERSION = "#1 SMP";

    private Hardware() {}

    static String inKib(long bytes) {
        return (bytes >> 10) + " kB";
    }

    /** The lines of /proc/cpuinfo that name the real CPU's model and features, which programs also get from cpuid. */
    static List<String> cpuModel() {
        return Unchecked.get(() -> TextFile.lines(Path.of("/proc/cpuinfo"))).stream()
                .takeWhile(line -> !line.isEmpty())
                .filter(line -> line.matches("(vendor_id|cpu family|model|model name|flags)\\s*:.*"))
                .toList();
    }
}
