package cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import kit.Options;
import kit.Skipped;

/**
 * The release before the one that is judged, for cases that change nodes from the one to the other.
 *
 * @param line makes its command line of that of the newer one
 */
public record OlderRelease(UnaryOperator<List<String>> line) {
    /** That of {@code --old-binary}. */
    public static OlderRelease ofProgram(Options options) {
        Supplier<Skipped> one = () -> new Skipped(
                "it needs two releases: --binary NEW --old-binary OLD, or --target NAME@OLD,NEW where versions can be"
                        + " chosen");
        return ofPrograms(
                options.olderBinary().orElseThrow(one), options.binary().orElseThrow(one));
    }

    public static OlderRelease ofPrograms(Path older, Path newer) {
        String program = "" + Program.executable("--old-binary", older);
        Path replaced = newer.toAbsolutePath().normalize();
        return new OlderRelease(words -> words.stream()
                .map(word -> Path.of(word).toAbsolutePath().normalize().equals(replaced) ? program : word)
                .toList());
    }

    /** What a node's process runs, with its arguments: two releases may have the same Java, Python or shell to run them. */
    public static String programOf(Node node) {
        return ProcessHandle.of(node.pid())
                .map(ProcessHandle::info)
                .flatMap(info -> info.commandLine().or(info::command))
                .orElse("?");
    }
}
