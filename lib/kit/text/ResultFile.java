package kit.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kit.Unchecked;

/** Writes a file that readers find whole, the old one or the new one. */
public final class ResultFile {
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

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

    /** Writes a result with its secrets masked. It waits for a minute while the disk is full, or cannot be written. */
    public static void keep(Path file, byte[] content) {
        byte[] masked = MaskedFiles.masked(file, content);
        for (long begin = System.nanoTime(); ; LockSupport.parkNanos(PAUSE_NANOS)) {
            try {
                replace(file, masked);
                return;
            } catch (IOException e) {
                if (System.nanoTime() - begin > PATIENCE_NANOS)
                    throw new UncheckedIOException("cannot write " + file + ": " + e, e);
            }
        }
    }
}
