package kit;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kit.cleanup.Lifeline;
import kit.os.ClassPath;
import kit.os.ProcessTable;
import kit.simulated.Simulator;

/** Another case that runs in a JVM of its own, as if somebody had started it: for cases about what a case leaves behind. */
public final class ChildCase implements AutoCloseable {
    private final Path folder;
    private final Path temporary;
    private final Process process;

    private ChildCase(Path folder, Path temporary, Process process) {
        this.folder = folder;
        this.temporary = temporary;
        this.process = process;
    }

    /** Starts the case with this number, by the options of this one and further ones. @param name of its folder */
    public static ChildCase start(Case c, String number, String name, String... options) { return start(c, number, name, Map.of(), options); }

    /** The same, with further variables: for what no command line may show. */
    public static ChildCase start(Case c, String number, String name, Map<String, String> variables, String... options) {
        if (Simulator.isInside()) throw new Skipped("it tests the cleanup of a case in real time");
        Path file = c.repository().caseFiles().stream().filter(f -> f.getFileName().toString().startsWith(number + "_")).findFirst().orElseThrow(() -> new SetupError("there is no case " + number));
        Path run = c.workspace().file(name);
        Path temporary = c.workspace().newDataFolder(name);
        List<String> line = new ArrayList<>(ChildProcess.java("--enable-native-access=ALL-UNNAMED",
            "-ea:...", // the unnamed package: the JVM compiles this file itself
            "--sun-misc-unsafe-memory-access=allow", "-Djava.io.tmpdir=" + temporary, "-cp", ClassPath.OWN,
            file.toString(), "--run-folder", run.toString()));
        line.addAll(List.of(options));
        return Unchecked.get("cannot start case " + number, () -> {
            Files.createDirectories(run);
            Path console = Files.createDirectories(c.workspace().privateFile(name)).resolve("console.log");
            var builder = ChildProcess.of(line).directory(c.repository().root().toFile()).redirectErrorStream(true).redirectOutput(console.toFile());
            builder.environment().putAll(variables);
            Path folder = run.resolve(file.getFileName().toString().replace(".java", ""));
            return c.closeAtEnd(new ChildCase(folder, temporary, Lifeline.get().start(builder)));
        });
    }

    /** Where its result, its logs and what it keeps are. */
    public Path folder() { return folder; }

    /** Processes that it started, and those that they started. */
    public List<ProcessHandle> descendants() { return process.descendants().toList(); }

    /** The code by which it ends within the limit, in words: {@code exit 1}, or {@code runs on}. */
    public String outcome(Duration limit) {
        return Unchecked.get(() -> Patience.ends(process, limit)) ? "exit " + process.exitValue() : "runs on";
    }

    /** Waits until a server of it has said something. @throws SetupError when it ended before, or the limit is over */
    public void awaitServer(Duration limit) {
        boolean seen = Patience.lastWhile(logged -> !logged && process.isAlive(), limit, this::logged);
        if (!seen || !process.isAlive()) throw new SetupError("no server of " + folder + " was seen");
    }

    private boolean logged() { return Leftovers.entries(folder.resolve("nodes")).stream().anyMatch(f -> f.toString().endsWith(".log") && f.toFile().length() > 0); }

    /** SIGTERM. */
    public void terminate() { process.destroy(); }

    /** Those of these processes that are still there when the limit is over. */
    public static List<ProcessHandle> staying(List<ProcessHandle> processes, Duration limit) {
        return Patience.lastWhile(left -> !left.isEmpty(), limit,
            () -> processes.stream().filter(p -> !ProcessTable.isGone(p)).toList());
    }

    /** What it has in its temporary folder. */
    public List<Path> temporary() { return Leftovers.entries(temporary).stream().filter(f -> !f.getFileName().toString().startsWith("hsperfdata")).toList(); }

    /** Files that it kept, by their paths within its folder. */
    public List<String> kept() { return Leftovers.below(folder); }

    @Override public void close() { process.destroyForcibly(); }
}
