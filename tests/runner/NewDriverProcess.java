package runner;

import java.nio.file.Path;
import java.util.stream.Stream;
import kit.cli.Commands;

/** The command {@code driver} for tests outside this package. */
public final class NewDriverProcess {
    private NewDriverProcess() {}

    /** Returns the exit code. */
    public static int write(Path file, String... flags) {
        return Commands.execute(
                Commands.parser(new NewDriver()),
                Stream.concat(Stream.of(flags), Stream.of(file.toString())).toArray(String[]::new),
                System.out,
                System.err);
    }
}
