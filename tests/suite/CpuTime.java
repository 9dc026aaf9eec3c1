package suite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** For how long processors have worked for this JVM and for the processes that it has seen end, as Linux counts it; zero elsewhere. */
public final class CpuTime {
    private static final Path COUNTS = Path.of("/proc/self/stat");
    private static final int USER =
            11; // of the words behind the name, with system, and both of the children next to it
    private static final double PER_SECOND = 100;

    private CpuTime() {}

    public static double seconds() {
        try {
            String line = Files.readString(COUNTS);
            String[] words = line.substring(line.lastIndexOf(')') + 2).split(" ");
            return IntStream.range(USER, USER + 4)
                            .mapToLong(i -> Long.parseLong(words[i]))
                            .sum()
                    / PER_SECOND;
        } catch (IOException e) {
            return 0;
        }
    }
}
