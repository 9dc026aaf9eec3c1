package cluster;

import java.util.List;
import java.util.stream.Stream;
import kit.os.OperatingSystem;

/** SIGINT is ignored by jobs that a script starts in its background, and so by all that they start, unless somebody sets it back. */
public final class Interruptible {
    private Interruptible() {}

    /** A command whose process begins with SIGINT as the system has it. */
    public static List<String> command(List<String> line) {
        List<String> before = OperatingSystem.here().heedingInterrupts();
        if (before.contains("env")) LeastVersion.of("env", "8.31", "--version", "SIGINT is ignored here, as in the background of a script, and only this one sets it back; start the case in the foreground");
        return Stream.concat(before.stream(), line.stream()).toList();
    }
}
