package common.raft;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.Consumer;

/** The folder of a member, with the steps that make a change in it survive a power loss. */
public record Disk(Path folder, Consumer<Throwable> onFailure) {
    @FunctionalInterface
    interface Write {
        void run() throws IOException;
    }

    static Disk open(Settings settings) throws IOException {
        createDurably(settings.folder());
        return new Disk(settings.folder(), settings.onFailure());
    }

    /** Creates a folder and its missing parents. */
    public static void createDurably(Path folder) throws IOException {
        if (Files.isDirectory(folder)) return;
        Path parent = folder.toAbsolutePath().getParent();
        createDurably(parent);
        Files.createDirectories(folder);
        syncFolder(parent);
    }

    void write(Write write) {
        try {
            write.run();
        } catch (IOException e) {
            onFailure.accept(e);
            throw new UncheckedIOException(e);
        }
    }

    /** Gives a file new content atomically. */
    void replace(Path file, Encodable content, boolean syncsContent) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        try (var stream = new FileOutputStream(unfinished.toFile())) {
            var out = new DataOutputStream(new BufferedOutputStream(stream));
            content.write(out);
            out.flush();
            if (syncsContent) stream.getFD().sync();
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        syncNames();
    }

    void syncNames() throws IOException {
        syncFolder(folder);
    }

    private static void syncFolder(Path folder) throws IOException {
        if (System.getProperty("os.name").startsWith("Windows")) return; // it cannot open a folder
        try (var channel = FileChannel.open(folder)) {
            channel.force(true);
        }
    }
}
