package cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import kit.Case;
import kit.ChildProcess;
import kit.SetupError;
import kit.Unchecked;
import kit.cleanup.Lifeline;

/** A process that has the name of a server's program and nothing to do with it. */
public final class Decoy implements AutoCloseable {
    private static final Path IDLER = Path.of("/bin/sleep");
    private static final String SECONDS = "600";
    private final Process process;

    private Decoy(Process process) { this.process = process; }

    /** Named like the program that a node runs. */
    public static Decoy of(Case c, Node node) {
        String name = ProcessHandle.of(node.pid()).flatMap(p -> p.info().command()).map(Path::of).map(Path::getFileName).map(Path::toString).orElseThrow(() -> new SetupError(node + " does not run"));
        return Unchecked.get("no decoy", () -> {
            Path program = Files.copy(IDLER.toRealPath(), c.workspace().newDataFolder("decoy").resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
            Process p = Lifeline.get().start(ChildProcess.of(program.toString(), SECONDS));
            c.note("decoy: " + name + " " + SECONDS);
            return c.closeAtEnd(new Decoy(p));
        });
    }

    public boolean isAlive() { return process.isAlive(); }

    @Override public void close() { process.destroyForcibly(); }
}
