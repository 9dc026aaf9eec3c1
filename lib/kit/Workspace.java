package kit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import kit.cleanup.Lifeline;
import kit.cleanup.RunFolders;
import kit.simulated.Simulator;
import kit.text.MaskedMirror;
import kit.text.ResultFile;
import org.apache.commons.lang3.function.FailableConsumer;

/**
 * The folders of one case: {@code runs/<time>/<case>/} keeps the result, logs and configs;
 * a folder of its own below the system's temporary one holds the servers' data and is deleted at the end.
 * Programs write their output to a third, private folder, of which the run keeps a masked copy.
 */
public final class Workspace {
    /** The folder with the logs and configurations of the nodes. */
    public static final String NODES = "nodes";
    private static final long NEEDED_BYTES = 64 << 20;
    /** With less than this free, sqlite and logs are cut short at any moment. */
    private static final long FULL_BYTES = 1 << 20;

    private final Path caseFolder;
    private final Path dataFolder;
    private final Path privateFolder;
    /** Empty in a simulation, whose files are masked when they leave the sandbox. */
    private final Optional<MaskedMirror> mirror;
    private volatile boolean holdsEvidence;
    private int pictures;

    private Workspace(Path caseFolder, Path dataFolder) {
        this.caseFolder = caseFolder;
        this.dataFolder = dataFolder;
        privateFolder = Simulator.isInside() ? caseFolder : Lifeline.get().newFolder(dataFolder.getFileName() + "-");
        mirror = Simulator.isInside() ? Optional.empty() : Optional.of(MaskedMirror.start(privateFolder, caseFolder));
    }

    /** @param disk where its servers keep their data */
    static Workspace make(Path runFolder, String caseName, Path disk) {
        return Unchecked.get("cannot make the folders of the case", () -> {
            Path caseFolder = Files.createDirectories(runFolder.resolve(caseName));
            Files.createDirectories(caseFolder.resolve(NODES));
            var workspace = new Workspace(caseFolder, Lifeline.get().newFolder(disk, "casebook-" + caseName.substring(0, Math.min(3, caseName.length())) + "-"));
            Files.createDirectories(workspace.file(NODES));
            workspace.requireSpace();
            return workspace;
        });
    }

    private void requireSpace() {
        diskWithLessThan(NEEDED_BYTES).ifPresent(disk -> {
            long freeMib = disk.toFile().getUsableSpace() >> 20;
            close(false, true);
            throw new SetupError("only " + freeMib + " MiB are free on the disk of " + disk + "; a case needs " + (NEEDED_BYTES >> 20) + " MiB");
        });
    }

    /** What happened to its disks, so that no check on what servers did means anything. */
    Optional<String> damage() {
        if (!Files.exists(dataFolder)) return Optional.of(dataFolder + " was deleted, such as by a cleaner of /tmp");
        return diskWithLessThan(FULL_BYTES).map(disk -> "the disk of " + disk + " ran full");
    }

    private Optional<Path> diskWithLessThan(long freeBytes) {
        return Stream.of(dataFolder, caseFolder, privateFolder).map(Path::getParent).filter(disk -> disk.toFile().getUsableSpace() < freeBytes).findFirst();
    }

    /** Makes {@code runs/<time>/}, lets {@code runs/latest} point at it and drops the oldest runs beyond 30. */
    public static Path newRun(Repository repository) { return RunFolders.begin(repository.runs()); }

    public static Optional<Path> lastRun(Repository repository) {
        return RunFolders.all(repository.runs()).stream().max(Path::compareTo);
    }

    public Path caseFolder() { return caseFolder; }

    public Path dataFolder() { return dataFolder; }

    /** A file beside the result, which its writer must mask. Each one in {@code nodes/} is a {@link #privateFile}. */
    public Path file(String name) {
        return name.equals(NODES) || name.startsWith(NODES + "/") ? privateFile(name) : caseFolder.resolve(name);
    }

    /** A file that may hold secrets, and ends with the case. A masked copy of this name appears beside the result. */
    public Path privateFile(String name) { return privateFolder.resolve(name); }

    /** Lets a writer that knows nothing of secrets fill a file beside the result. */
    public void write(String name, FailableConsumer<Path, IOException> writer) throws IOException {
        if (mirror.isPresent()) mirror.get().write(privateFile(name), writer);
        else writer.accept(privateFile(name));
    }

    /** Brings the masked copies up to date. */
    public void updateCopies() { mirror.ifPresent(MaskedMirror::update); }

    /** Completes a masked copy and deletes its original, so that the copy can be moved or deleted. */
    public void detach(Path copy) { mirror.ifPresent(it -> it.detach(copy)); }

    /** Writes a fragment of HTML beside the result and returns the name of its file. */
    synchronized String keepPicture(String html) {
        String name = "picture-" + ++pictures + ".html";
        ResultFile.keep(file(name), html.getBytes(StandardCharsets.UTF_8));
        return name;
    }

    /** A fresh folder below the data folder. */
    public Path newDataFolder(String name) {
        return Unchecked.get(() -> Files.createDirectories(dataFolder.resolve(name)));
    }

    /** As {@link #newDataFolder}, for a case that starts several of a kind: the second is called {@code name-2}. */
    public synchronized Path freshDataFolder(String name) {
        Path folder = dataFolder.resolve(name);
        for (int i = 2; Files.exists(folder); i++) folder = dataFolder.resolve(name + "-" + i);
        return newDataFolder(folder.getFileName().toString());
    }

    /**
     * Deletes the data, or keeps it as {@code data/} beside the result, so that it goes when the run is pruned.
     *
     * @param isLast whether nobody writes there any more; else the reaper looks again when this JVM is gone
     */
    void close(boolean keep, boolean isLast) {
        mirror.ifPresent(MaskedMirror::close);
        if (mirror.isPresent() && isLast && !Files.exists(privateFolder)) Lifeline.get().deleted(privateFolder);
        renameForStores();
        if (keep || holdsEvidence) move(dataFolder, file("data"));
        if (Leftovers.deleteTree(dataFolder) && isLast) Lifeline.get().deleted(dataFolder);
    }

    /** Files are named after nodes, clusters and loads, as cases call them; stores of CI artifacts and Windows refuse some letters, and with one name the whole folder. */
    private void renameForStores() {
        for (Path file : Leftovers.tree(caseFolder).toList().reversed()) {
            if (file.startsWith(file("data"))) continue; // evidence, which CI does not upload
            String name = file.getFileName().toString(), stored = name.replaceAll("[\\\\:*?\"<>|\r\n]", "_");
            if (!stored.equals(name)) Unchecked.quietly(() -> Files.move(file, file.resolveSibling(stored)));
        }
    }

    /** While this is set, the data folder is kept however the case ends, also by Ctrl-C. */
    public void holdsEvidence(boolean holds) { holdsEvidence = holds; }

    /** Moves an entry of the data folder to {@code data/NAME} beside the result, where it stays whatever the verdict. */
    public void keepData(Path entry, String name) {
        Unchecked.quietly(() -> Files.createDirectories(file("data")));
        move(entry, file("data").resolve(name));
        Leftovers.deleteTree(entry);
    }

    /** A rename where both are on one file system, else a copy. What cannot be kept is not worth an error. */
    private static void move(Path data, Path kept) {
        if (data.toFile().renameTo(kept.toFile())) return;
        for (Path from : Leftovers.tree(data).toList())
            Unchecked.quietly(() -> Files.copy(from, kept.resolve(data.relativize(from).toString())));
    }
}
