package deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import kit.Unchecked;
import kit.simulated.Simulator;
import kit.text.Json;

/**
 * A node's own stand-in for the folder in which Casebook was started. Relative paths find the same programs and
 * configuration there, but what the node writes reaches neither other nodes nor the user's folder. Programs and
 * large things are linked, small files are copied, and databases are left out.
 *
 * <p>It is not the node's data folder, which must be empty at first, and in which faults damage files.
 */
final class WorkingFolder {
    /** Build tools that need their project in its real place. {@link ProjectCommand} adapts some plain commands. */
    private static final Pattern BUILD_TOOL = Pattern.compile(
            "(^(\\S*/)?|\\s(\\./)?)(mvnw?|gradlew?|sbt|lein|bazel|make|docker(-compose)?|podman|uv|poetry|pipenv"
                    + "|bundle|mix|dotnet|go(?= -C| run -C))\\s|\\s(go|cargo) run\\s");

    private final Path original;
    private final Path parent;
    private final Path path;
    private final Runnable removal;

    /** Makes it below an empty folder, which stands in for the parent of the original. */
    WorkingFolder(Path parent, Launch launch, Consumer<Path> onLeftOut) {
        this.parent = parent;
        original = launch.visibleFolders().getFirst();
        path = parent.resolve(Objects.toString(original.getFileName(), "root"));
        var request = new BorrowedFiles.Request(path, launch.visibleFolders(), words(launch));
        removal = Unchecked.get("cannot make " + path, () -> borrow(request, onLeftOut));
    }

    /** The simulator does it in no virtual time, so that a run does not depend on files that no node reads. */
    private static Runnable borrow(BorrowedFiles.Request request, Consumer<Path> onLeftOut) throws IOException {
        if (Simulator.isInside()) {
            String json = Json.line(request);
            ask(BorrowedFiles.ADD, json).lines().map(Path::of).forEach(onLeftOut);
            return () -> ask(BorrowedFiles.REMOVE, json);
        }
        var files = new BorrowedFiles(request, Path.of("/"));
        files.leftOut().forEach(onLeftOut);
        return files::remove;
    }

    private static String ask(String verb, String json) {
        return Simulator.ask(BorrowedFiles.SERVICE + " " + verb + " " + json);
    }

    /** Whether this node can run in a stand-in. */
    static boolean suits(Launch launch) {
        return !BUILD_TOOL.matcher(words(launch)).find() && !words(launch).contains("../..");
    }

    private static String words(Launch launch) {
        return String.join(" ", launch.firstCommand()) + "," + String.join(" ", launch.restartCommand())
                + launch.environment().values();
    }

    Path path() {
        return path;
    }

    /** Points a build tool at the real project. */
    List<String> adapt(List<String> command) {
        return new ProjectCommand(original, path).adapt(command).orElse(command);
    }

    /** Leaves only the files that the node created, so that the user's own are not kept with the results. */
    void removeBorrowed() {
        removal.run();
        Unchecked.quietly(() -> Files.delete(parent));
    }
}
