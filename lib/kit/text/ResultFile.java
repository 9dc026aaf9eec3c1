package kit.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import kit.Unchecked;
import kit.cleanup.CommandEnd;

/** Writes a file that readers find whole, the old one or the new one. */
public final class ResultFile {
    private ResultFile() {}

    public static void replace(Path file, byte[] content) throws IOException {
        Path folder = Files.createDirectories(file.toAbsolutePath().getParent());
        String writer =
                ProcessHandle.current().pid() + "-" + Thread.currentThread().threadId();
        Path fresh = folder.resolve("." + file.getFileName() + "." + writer);
        Files.write(fresh, content);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    /** Replaces a file whose loss does no harm, and ignores a failure. */
    public static void tryReplace(Path file, byte[] content) {
        Unchecked.quietly(() -> replace(file, content)); // the next write has all that this one had
    }

    /**
     * Writes a result with its secrets masked. A failure, as on a full disk, is retried within the time of
     * {@link WriteRetries}, but not after an interrupt or a signal.
     */
    public static void keep(Path file, byte[] content) {
        byte[] masked = MaskedFiles.masked(file, content);
        while (true) {
            try {
                replace(file, masked);
                return;
            } catch (IOException e) {
                String problem = "cannot write " + file + ": " + e;
                boolean mustEnd = Thread.currentThread().isInterrupted() || CommandEnd.isShuttingDown();
                if (mustEnd || !WriteRetries.failed(problem)) throw new UncheckedIOException(problem, e);
                Unchecked.await(() -> Thread.sleep(WriteRetries.PAUSE));
            }
        }
    }
}
