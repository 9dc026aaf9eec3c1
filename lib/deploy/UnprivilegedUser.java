package deploy;

import cluster.NewFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import kit.ChildProcess;
import kit.Skipped;
import kit.Unchecked;
import kit.os.OperatingSystem;

/** Runs a server that refuses root as the user nobody, on files that nobody owns. For other users it does nothing. */
public final class UnprivilegedUser {
    private static final int NOBODY = 65534;
    private final boolean isRoot;

    /** @param own a folder that this process made */
    public UnprivilegedUser(Path own) {
        isRoot = Unchecked.get("cannot tell the owner of " + own, () -> Files.getAttribute(own, "unix:uid"))
                .equals(0);
        if (isRoot && OperatingSystem.onPath("setpriv").isEmpty())
            throw new Skipped("the server refuses to run as root, and there is no setpriv to start it as another"
                    + " user: install util-linux, or run this as an ordinary user");
    }

    /** The same command, as that user. */
    public List<String> command(List<String> line) {
        if (!isRoot) return line;
        return Stream.concat(
                        Stream.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"), line.stream())
                .toList();
    }

    /** Gives a folder and all in it to that user, who can enter those above it. */
    public void own(Path folder) {
        if (isRoot) ChildProcess.output(List.of("chown", "-hR", NOBODY + ":" + NOBODY, folder.toString()));
    }

    /** Lets that user pass through a folder of ours, whose list it does not get to see. */
    public void letThrough(Path folder) {
        if (isRoot)
            Unchecked.run(
                    "cannot open " + folder + " to the user nobody",
                    () -> Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx--x--x")));
    }

    /** A folder whose files that user can read: this one, or a copy where a folder above it is shut. */
    public Path reachable(Path folder, Path copies) {
        if (canEnter(folder)) return folder;
        Path copy = copies.resolve(folder.getFileName());
        return Files.exists(copy) ? copy : NewFiles.copy(folder, copy);
    }

    boolean canEnter(Path folder) {
        return !isRoot || isOpen(folder);
    }

    private static boolean isOpen(Path folder) {
        return Unchecked.orElse(false, () -> {
            for (Path p = folder.toAbsolutePath(); p != null; p = p.getParent())
                if (!Files.getPosixFilePermissions(p).contains(PosixFilePermission.OTHERS_EXECUTE)) return false;
            return true;
        });
    }
}
