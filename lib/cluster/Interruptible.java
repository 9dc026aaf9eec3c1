package cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import kit.SetupError;
import kit.Unchecked;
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

    /** As {@link #command}, where that is possible. Returns false if the process will ignore SIGINT. */
    static boolean prepare(ProcessBuilder builder) {
        if (OperatingSystem.here().heedingInterrupts().isEmpty()) return true;
        List<String> line = new ArrayList<>(builder.command());
        String name = line.getFirst();
        Path folder = builder.directory() == null ? Path.of("") : builder.directory().toPath();
        Optional<Path> program = name.contains("/") ? Optional.of(folder.resolve(name)) : OperatingSystem.onPath(name);
        // a missing program must fail to start, and env takes a word with "=" for a variable
        if (program.filter(Files::isExecutable).isEmpty() || name.contains("=")) return false;
        if (!Objects.equals(builder.environment().get("PATH"), System.getenv("PATH")))
            line.set(0, program.get().toAbsolutePath().toString());
        return Unchecked.orElse(false, SetupError.class, () -> {
            builder.command(command(line));
            return true;
        });
    }
}
