package kit.os;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kit.ChildProcess;
import kit.Unchecked;

/** Shows one file or folder in place of another to a process tree, in a mount namespace of its own and without root. */
public record BindMount(Path source, Path target) {
    private static final String MOUNT_AND_RUN =
            "\"$0\" -n --bind \"$1\" \"$2\" && { [ -f \"$2\" ] || cd \"$2\"; } && shift 2 && exec \"$@\"";

    /** Tries it out. Returns why this machine does not allow it. */
    public Optional<String> unavailable() {
        var missing = new ChildProcess.Said(1, "there is no unshare; install util-linux");
        var tried = Unchecked.orElse(missing, () -> ChildProcess.run(ChildProcess.of(around(List.of("true")))));
        if (tried.exitCode() == 0) return Optional.empty();
        return Optional.of(tried.text().strip().lines().findFirst().orElse("unshare failed"));
    }

    /**
     * The line that runs the command with the rights of this JVM, and in the target if that is a folder. It never runs
     * without the mount.
     */
    public List<String> around(List<String> command) {
        boolean mayMount = Namespaces.isRoot() || Namespaces.isInside();
        List<String> line = new ArrayList<>(List.of(Namespaces.program("unshare"), "--mount", "--propagation=slave"));
        if (!mayMount) line.addAll(List.of("--user", "--map-current-user", "--keep-caps"));
        line.addAll(List.of("sh", "-c", MOUNT_AND_RUN, Namespaces.program("mount")));
        line.addAll(List.of(source.toString(), target.toString()));
        if (!mayMount) line.addAll(List.of(Namespaces.program("setpriv"), "--inh-caps=-all", "--ambient-caps=-all"));
        line.addAll(command);
        return line;
    }
}
