package cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Case;
import kit.ChildProcess;
import kit.Leftovers;
import kit.SetupError;
import kit.TextFile;
import kit.Unchecked;
import kit.cleanup.Lifeline;
import kit.os.OperatingSystem;
import kit.verdict.KitFailure;
import trace.FileSystemSyncs;

/** The process of servers/lossydisk.java, which mounts a FUSE disk on each of some folders. */
final class FuseBackend implements DiskBackend {
    private static final Path DEVICE = Path.of("/dev/fuse");

    private static final int LOG_TAIL_BYTES = 4096;
    private static final String CANNOT_START = "cannot start the FUSE disk";

    private final List<Path> folders;
    private final Path kept;
    private final Path log;
    private final Process process;
    private final PrintWriter commands;
    private final BufferedReader answers;
    private boolean closed;
    private volatile boolean mounted;
    private KitFailure failure;

    FuseBackend(Case c, Collection<Path> folders) {
        this.folders = List.copyOf(folders);
        kept = c.workspace().freshDataFolder("disks");
        folders.forEach(Lifeline.get()::mounted);
        log = c.workspace().file("nodes").resolve(kept.getFileName() + ".log");
        var script = Script.of("servers/lossydisk.java", c.repository(), Map.of());
        List<String> line = new ArrayList<>(script.command(Script.A_FEW_USES));
        line.add(kept.toString());
        folders.forEach(folder -> line.add(folder.toString()));
        ProcessBuilder builder = ChildProcess.of(line).redirectError(log.toFile());
        process = Unchecked.get(CANNOT_START, () -> Lifeline.get().start(builder));
        commands = new PrintWriter(process.getOutputStream(), true, StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    /** The reason for which this machine has no FUSE, with the remedy. */
    static Optional<String> unavailable() {
        if (!OperatingSystem.isLinux()) return Optional.of("the disk needs Linux; use a virtual machine");
        if (!Files.exists(DEVICE))
            return Optional.of(
                    "run sudo modprobe fuse, or in a container docker run --device " + DEVICE + " --cap-add SYS_ADMIN");
        if (OperatingSystem.onPath(Leftovers.FUSERMOUNT).isEmpty())
            return Optional.of("install the package fuse3 (apt-get install fuse3)");
        if (!Files.isWritable(DEVICE))
            return Optional.of("join the group of " + DEVICE + ", or run sudo setfacl -m u:$USER:rw " + DEVICE);
        return Optional.empty();
    }

    void awaitMount(DiskMode mode) {
        Unchecked.run(CANNOT_START, () -> {
            if (answers.readLine() == null)
                throw new DisksRefused("cannot mount the FUSE disk: "
                        + TextFile.of(log).lines().findFirst().orElse("its log is empty"));
        });
        mounted = true;
        if (mode != DiskMode.DEFAULT) askEach(mode.toString());
    }

    private void askEach(String verb) {
        folders.forEach(folder -> ask(verb + " " + folder.getFileName()));
    }

    @Override
    public synchronized String ask(String command) {
        if (failure != null) throw failure;
        commands.println(command);
        String answer = Unchecked.orElse(null, answers::readLine);
        if (answer == null && !closed) {
            failure = new KitFailure("lossy disk", causeOfEnd());
            throw failure;
        }
        if (answer == null || answer.startsWith("refused"))
            throw new SetupError("the FUSE disk failed to " + command + ": " + answer);
        return answer;
    }

    @Override
    public void beforeStart(Node node, LossyDisk disk) {
        node.traceBy(() -> List.of(new FileSystemSyncs(file -> syncAll(disk.folder(), file))));
    }

    /** Each node is a machine of its own, so its call covers its disk, and the one that holds the named file. */
    private void syncAll(Path own, Optional<Path> file) throws IOException {
        for (Path folder : folders) {
            if (!folder.equals(own)
                    && !file.orElse(own)
                            .startsWith(folder.getParent().toRealPath().resolve(folder.getFileName()))) continue;
            FileSystemSyncs.flush(folder);
            // this waits or fails as each sync does on a slow, stalled or powerless disk
            try (var root = FileChannel.open(folder)) {
                root.force(true);
            }
            ask("syncfs " + folder.getFileName());
        }
    }

    private String causeOfEnd() {
        List<String> lines = TextFile.tail(log, LOG_TAIL_BYTES);
        return "its process ended" + (lines.isEmpty() ? "" : " with " + lines.getLast() + "; see " + log);
    }

    /** Listing the kept folder is much faster than listing the mount. */
    @Override
    public Stream<Path> settledFiles(Path folder) {
        Path copy = kept.resolve(folder.getFileName());
        return Leftovers.tree(copy).map(file -> folder.resolve(copy.relativize(file)));
    }

    /** A server may notice the end of the process before this JVM does, so only an answer counts. */
    @Override
    public synchronized void requireWorking() {
        if (failure != null) throw failure;
        if (mounted && !closed) ask("ping");
    }

    @Override
    public synchronized void close() throws IOException {
        if (closed) return;
        try {
            if (mounted) askEach("sync");
        } catch (KitFailure _) {
            // requireWorking() reports it, and the kept files are still of use
        } finally {
            closed = true;
            folders.forEach(Leftovers::unmount);
            folders.forEach(Lifeline.get()::unmounted);
            process.destroyForcibly();
        }
        for (Path folder : folders)
            if (mounted && Files.deleteIfExists(folder)) Files.move(kept.resolve(folder.getFileName()), folder);
        Leftovers.deleteTree(kept);
    }
}
