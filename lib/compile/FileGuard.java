package compile;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kit.Case;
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

    private static final Duration UNTOLD = Duration.ofSeconds(3);
    private final Path file;
    private FileChannel channel;

    private FileGuard(Path file) {
        this.file = file.toAbsolutePath().normalize();
    }

    /** @param limit after which a {@link SetupError} names the file; @param work that its holder does, to tell */
    public static FileGuard hold(Path file, Duration limit, String work) throws IOException {
        var guard = new FileGuard(file);
        try {
            if (guard.locksWithin(UNTOLD)) return guard;
            Case.prepares("waiting while another case " + work);
            if (guard.locksWithin(limit)) return guard;
            throw new SetupError(file + " is still held by another run after " + limit.toSeconds() + " s");
        } catch (RuntimeException e) {
            guard.close();
            throw e;
        }
    }

    private boolean locksWithin(Duration time) {
        return Patience.lastWhile(held -> !held, time, this::tryLock);
    }

    private boolean tryLock() {
        if (HOLDERS.putIfAbsent(file, this) == null)
            channel = Unchecked.get(() -> FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
        return channel != null && Unchecked.get(channel::tryLock) != null;
    }

    @Override
    public void close() throws IOException {
        if (channel != null) channel.close();
        HOLDERS.remove(file, this);
    }
}
