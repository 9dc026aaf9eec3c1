package runner.install;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import kit.ChildProcess;
import kit.ScriptFile;
import kit.SetupError;
import kit.UsageError;

/** Where Casebook is installed, or would be. */
record Place(Path prefix) {
    private static final String MARK =
            "# The command of Casebook, written by its install.java; casebook uninstall takes it away.";

    Path command() {
        return prefix.resolve("bin/casebook");
    }

    Path collection() {
        return prefix.resolve("share/casebook");
    }

    boolean isInstalled() {
        return Files.exists(collection());
    }

    boolean isOnPath(String path) {
        return Arrays.stream(path.split(File.pathSeparator))
                .anyMatch(folder -> !folder.isEmpty()
                        && Path.of(folder)
                                .toAbsolutePath()
                                .normalize()
                                .equals(command().getParent()));
    }

    /** Copies the collection and writes the command. Returns the folder of {@link Collection#replace}. */
    Optional<Path> install(Path from) throws IOException {
        if (System.getProperty("os.name").startsWith("Windows"))
            throw new UsageError("the command is a shell script, which Windows does not run;"
                    + " use jbang.cmd with this folder's run_all.java instead");
        if (from.equals(collection()))
            throw new UsageError(
                    collection() + " is the installed collection itself: install from a checkout or a package");
        requireSameCheckout(from, Path.of(System.getProperty(ScriptFile.PROPERTY, "")));
        requireOurs();
        try {
            for (Path folder : List.of(command().getParent(), collection().getParent()))
                Files.delete(Files.createTempFile(Files.createDirectories(folder), ".casebook-", ".try"));
        } catch (IOException e) {
            throw new UsageError("cannot write below " + prefix + " (" + e
                    + "): choose a writable folder with --prefix FOLDER, and put FOLDER/bin on the PATH");
        }
        Optional<Path> saved = new Collection(from).replace(collection());
        Path fresh = Files.writeString(
                command().resolveSibling(".casebook-" + ProcessHandle.current().pid()), script());
        fresh.toFile().setExecutable(true, false);
        Files.move(
                fresh,
                command(),
                java.nio.file.StandardCopyOption.ATOMIC_MOVE,
                java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        return saved;
    }

    /** The Maven jar gets the running classes, which must be those of the collection that it holds. */
    static void requireSameCheckout(Path from, Path script) throws IOException {
        if (!script.endsWith("install.java")) return;
        Path ofScript = script.toRealPath().getParent();
        if (!Files.isSameFile(ofScript, from))
            throw new UsageError("this is the installer of " + ofScript + ", but the working directory or"
                    + " CASEBOOK_HOME selects " + from + ": run it in its own folder, without CASEBOOK_HOME");
    }

    private void requireOurs() throws IOException {
        if (Files.exists(command()) && !isOurs())
            throw new UsageError(
                    command() + " already exists and is another program: remove it, or give --prefix FOLDER");
        if (isInstalled() && !holdsCollection())
            throw new UsageError(collection()
                    + " already exists and is not a Casebook installation: remove it, or give --prefix FOLDER");
    }

    private boolean holdsCollection() {
        return new InstalledFiles(collection()).hasManifest()
                || Files.exists(collection().resolve("jbang-catalog.json"));
    }

    private boolean isOurs() throws IOException {
        return Files.isRegularFile(command())
                && Files.size(command()) < 10_000
                && new String(Files.readAllBytes(command())).contains(MARK);
    }

    private String script() {
        return """
            #!/bin/sh
            %s
            CASEBOOK_HOME='%s' CASEBOOK_FOLDER=$PWD CASEBOOK_COMMAND=casebook
            [ -x "$CASEBOOK_HOME/jbang" ] || { echo "casebook: $CASEBOOK_HOME is gone; run install.java of a checkout again" >&2; exit 3; }
            export CASEBOOK_HOME CASEBOOK_FOLDER CASEBOOK_COMMAND
            [ $# -gt 0 ] || set -- help
            exec "$CASEBOOK_HOME/jbang" "$CASEBOOK_HOME/run_all.java" "$@"
            """.formatted(MARK, collection().toString().replace("'", "'\\''"));
    }

    /** What the new command says of its version; its first start builds what later ones begin with. */
    String tried() throws IOException {
        var said = ChildProcess.run(ChildProcess.of(command().toString(), "--version"));
        if (said.exitCode() != 0)
            throw new SetupError(command() + " was installed, but does not start: "
                    + said.text().strip());
        return said.text().strip().lines().reduce((a, b) -> b).orElse("");
    }

    /** Returns what is gone. The user's files stay in the collection's folder. */
    List<Path> remove(Path release) throws IOException {
        List<Path> gone = new ArrayList<>();
        if (holdsCollection()) {
            new InstalledFiles(collection()).uninstall(release);
            gone.add(collection());
        }
        if (Files.exists(command()) && isOurs()) {
            Files.delete(command());
            gone.add(command());
        }
        return gone;
    }
}
