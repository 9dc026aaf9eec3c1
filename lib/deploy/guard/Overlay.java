package deploy.guard;

import static kit.cli.CommandText.quoted;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Unchecked;
import kit.os.Namespaces;
import kit.os.OperatingSystem;

/**
 * A mount namespace in which the user's folders are copied on write, into memory. A process holds it, which ends when
 * this JVM does.
 */
final class Overlay implements AutoCloseable {
    private final Process holder;
    private final List<Path> roots;
    private final List<Mounts.Mount> inherited;

    private Overlay(Process holder, List<Path> roots, List<Mounts.Mount> inherited) {
        this.holder = holder;
        this.roots = roots;
        this.inherited = inherited;
    }

    /** Empty if this machine does not allow it, or if it would hide a mount within the folders. */
    static Optional<Overlay> mount(UserFolders folders) {
        if (!OperatingSystem.isLinux()) return Optional.empty();
        if (folders.roots().stream().anyMatch(root -> !Mounts.below(root).isEmpty())) return Optional.empty();
        return Unchecked.orElse(Optional.empty(), () -> start(folders));
    }

    private static Optional<Overlay> start(UserFolders folders) throws IOException {
        String mount = Namespaces.program("mount");
        // the host names of a private network may be mounted later
        if (Namespaces.isInside()) ChildProcess.output(List.of(mount, "-n", "--make-rshared", "/"));
        List<Mounts.Mount> inherited = Mounts.all();
        List<String> line = new ArrayList<>(List.of(Namespaces.program("unshare"), "--mount", "--propagation=slave"));
        if (needsUserNamespace()) line.addAll(List.of("--user", "--map-current-user", "--keep-caps"));
        line.addAll(List.of("sh", "-ec", script(folders), mount));
        Process holder = ChildProcess.of(line)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        var overlay = new Overlay(holder, folders.roots(), inherited);
        if ("ready".equals(holder.inputReader(StandardCharsets.UTF_8).readLine())) return Optional.of(overlay);
        overlay.close();
        return Optional.empty();
    }

    /** The holder stays in a tmpfs with one numbered folder for each root. Descriptor 3 is the real root. */
    private static String script(UserFolders folders) {
        var script = new StringBuilder();
        boolean hasTmpfs = false;
        for (Path root : folders.roots()) {
            String path = quoted(root.toString());
            if (!Files.isDirectory(root)) {
                script.append("\"$0\" -n --bind -o ro %1$s %1$s\n".formatted(path));
                continue;
            }
            script.append("exec 3<%s\n".formatted(path));
            if (!hasTmpfs) script.append("\"$0\" -n -t tmpfs tmpfs %1$s\ncd %1$s\n".formatted(path));
            hasTmpfs = true;
            int number = folders.roots().indexOf(root);
            script.append(mountView(number));
            for (Path own : folders.writable())
                if (own.startsWith(root))
                    script.append("\"$0\" -nc --rbind /dev/fd/3/%1$s %2$s/view/%1$s\n"
                            .formatted(quoted(root.relativize(own).toString()), number));
            script.append("\"$0\" -nc --rbind %s/view %s\n".formatted(number, path));
        }
        return script.append("echo ready; read -r never").toString();
    }

    private static String mountView(int number) {
        return """
            mkdir -p %1$s/upper %1$s/work %1$s/view
            chmod --reference=/dev/fd/3 %1$s/upper
            "$0" -nc -t overlay -o userxattr,lowerdir=/dev/fd/3,upperdir=%1$s/upper,workdir=%1$s/work overlay %1$s/view
            """.formatted(number);
    }

    private static boolean needsUserNamespace() {
        return !Namespaces.isRoot() && !Namespaces.isInside();
    }

    /** Whether a program can enter it, and finds the disk that is mounted on this folder now. */
    boolean serves(Path dataFolder) {
        Path real = Unchecked.orElse(dataFolder, dataFolder::toRealPath);
        return holder.isAlive() && mountedOn(real, Mounts.all()).equals(mountedOn(real, inherited));
    }

    private static List<Mounts.Mount> mountedOn(Path folder, List<Mounts.Mount> mounts) {
        return mounts.stream().filter(mount -> mount.point().equals(folder)).toList();
    }

    /** The words before a command that runs inside. Only {@code unshare} changes the directory after entering. */
    List<String> enter(Path directory) {
        List<String> words =
                new ArrayList<>(List.of(Namespaces.program("nsenter"), "--target=" + holder.pid(), "--mount"));
        if (needsUserNamespace()) words.addAll(List.of("--user", "--preserve-credentials"));
        words.addAll(List.of(Namespaces.program("unshare"), "--wd=" + directory, "--"));
        return words;
    }

    /** The files that the programs inside have written or deleted. */
    List<Path> changedFiles() throws IOException {
        return changes(false);
    }

    /** Each folder comes before its content. */
    List<Path> changes(boolean withFolders) throws IOException {
        List<Path> changed = new ArrayList<>();
        for (Path root : roots) {
            Path upper = OperatingSystem.here().folder(holder.pid()).resolve("cwd/" + roots.indexOf(root) + "/upper");
            if (!Files.isDirectory(upper)) continue;
            try (Stream<Path> files =
                    Files.find(upper, Integer.MAX_VALUE, (_, file) -> withFolders || !file.isDirectory())) {
                files.forEach(file -> changed.add(root.resolve(upper.relativize(file))));
            }
        }
        return changed;
    }

    /** The path by which this JVM reaches a file as the programs inside see it. */
    Path viewOf(Path file) {
        return Path.of(OperatingSystem.here().folder(holder.pid()).toString(), "root", file.toString());
    }

    /** Programs that run inside keep their view. */
    @Override
    public void close() {
        holder.destroyForcibly().onExit().join();
    }
}
