package runner.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kit.BuildCommit;
import kit.ChildProcess;
import kit.Leftovers;

/** The files of a checkout that somebody needs who only uses it: no tests, no runs, nothing that can be made again. */
record Collection(Path root) {
    static final List<String> NEEDED = List.of(
            "jbang",
            "jbang.cmd",
            "jbang.properties",
            "jbang-catalog.json",
            "LICENSE",
            "README.md",
            "CHANGELOG.md",
            "install.java",
            "run_all.java",
            "cases",
            "docs",
            "drivers",
            "expected",
            "lib",
            "reference",
            "servers");
    /** What is hidden, and what a build made, with all that is in it. */
    private static final Pattern LEFT_OUT = Pattern.compile("(^|[/\\\\])(\\.|target([/\\\\]|$))");

    void copyTo(Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Path file :
                NEEDED.stream().map(root::resolve).flatMap(Leftovers::tree).toList()) {
            String name = root.relativize(file).toString();
            if (LEFT_OUT.matcher(name).find() || Files.isSymbolicLink(file) && !Files.isRegularFile(file)) continue;
            Path copy = Files.copy(file, folder.resolve(name)); // of a folder, an empty one
            if (Files.isExecutable(file) && copy.getFileSystem().equals(file.getFileSystem()))
                copy.toFile().setExecutable(true, false);
        }
        BuildCommit.stamp(root, folder);
    }

    /** By tar, which keeps what is executable. */
    void pack(Path file, String name) throws IOException {
        Path beside = Files.createTempDirectory("casebook-package-");
        try {
            copyTo(beside.resolve(name));
            Files.createDirectories(file.getParent());
            ChildProcess.output(List.of("tar", "czf", file.toString(), "-C", beside.toString(), name));
        } finally {
            Leftovers.deleteTree(beside);
        }
    }

    /**
     * Installs a copy by a rename, and carries over the user's files from the installation before it.
     *
     * @return the folder with the files that could not keep their place, such as edited ones
     */
    Optional<Path> replace(Path folder) throws IOException {
        Path fresh = Files.createTempDirectory(Files.createDirectories(folder.getParent()), ".casebook-new-");
        Path old = freeName(folder.resolveSibling(folder.getFileName() + "-saved"));
        try {
            copyTo(fresh);
            new InstalledFiles(fresh).writeManifest();
            fresh.toFile().setReadable(true, false);
            fresh.toFile().setExecutable(true, false);
            if (Files.exists(folder)) Files.move(folder, old, StandardCopyOption.ATOMIC_MOVE);
            Files.move(fresh, folder, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Leftovers.deleteTree(fresh);
        }
        var before = new InstalledFiles(old);
        before.deleteUnchanged(folder);
        before.moveRestTo(folder);
        return Optional.of(old).filter(Files::exists);
    }

    private static Path freeName(Path wanted) {
        Path path = wanted;
        for (int i = 2; Files.exists(path, LinkOption.NOFOLLOW_LINKS); i++) path = Path.of(wanted + "-" + i);
        return path;
    }
}
