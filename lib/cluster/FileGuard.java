package cluster;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kit.Patience;
import kit.SetupError;
import kit.Unchecked;

/**
 * Keeps what a file stands for to one thread of one process at a time. It asks for the file's lock again and again
 * instead of waiting in the system: there a lock belongs to the process, so that two processes whose threads each hold
 * one and wait for another's look like a deadlock (EDEADLK) though every holder goes on.
 */
public final class FileGuard implements AutoCloseable {
    /** A file lock is no lock between threads. */
    private static final Map<Path, FileGuard> HOLDERS = new ConcurrentHashMap<>();
    private final Path file;
    private FileChannel channel;

    private FileGuard(Path file) { this.file = file.toAbsolutePath().normalize(); }

    /** @param limit after which a {@link SetupError} names the file whose holder does not end */
    public static FileGuard hold(Path file, Duration limit) throws IOException {
        var guard = new FileGuard(file);
        try {
            if (Patience.lastWhile(held -> !held, limit, () -> Unchecked.get(guard::tryLock))) return guard;
            throw new SetupError(file + " is still held by another run after " + limit.toSeconds() + " s");
        } catch (RuntimeException e) {
            guard.close();
            throw e;
        }
    }

    private boolean tryLock() throws IOException {
        if (HOLDERS.putIfAbsent(file, this) == null)
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        return channel != null && channel.tryLock() != null;
    }

    @Override public void close() throws IOException {
        if (channel != null) channel.close();
        HOLDERS.remove(file, this);
    }
}
