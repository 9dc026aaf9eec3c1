package crash.live;

import crash.record.FollowedFolders;
import crash.record.Processes;
import crash.record.RecordingFailure;
import disk.Content;
import disk.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import kit.Unchecked;
import trace.Syscall;
import trace.TraceListener;

/** The lossy disks of some nodes that run traced in real time. Their calls and the commands take turns under one lock. */
public final class TracedDisks implements AutoCloseable {
    /** The heap holds the data of all disks. */
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 2;

    private static final long BYTES_BETWEEN_SIZE_CHECKS = 16 << 20;

    final Processes processes = new Processes();
    final FollowedFolders folders = new FollowedFolders(processes, this::awaitReturn);
    private final Map<String, FollowedDisk> disks = new HashMap<>();
    /** It is fair, so that a busy tracer does not keep a command waiting. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private volatile Optional<RecordingFailure> failure = Optional.empty();
    private volatile boolean hasRefusedAsynchronousIo;
    private boolean closed;
    private long uncheckedBytes;

    /** Each disk has the name of its folder. */
    public TracedDisks(Collection<Path> roots) throws IOException {
        for (Path root : roots) {
            Path real = root.toRealPath();
            disks.put(root.getFileName().toString(), new FollowedDisk(real, real, folders, System::nanoTime, _ -> {}));
        }
    }

    /** The listeners for one start of the node that has this disk. */
    public List<TraceListener> newListeners(String name) {
        FollowedDisk disk = disks.get(name);
        locked(disk::adoptForeignChanges);
        var listener = new DiskListener(this, disk);
        return disk.stamps().showsAny() ? List.of(listener, disk.stamps()) : List.of(listener);
    }

    /** Answers a command of {@code cluster.LossyDisk}. There is no answer after a {@link #failure}. */
    public Optional<String> command(String verb, String name, String argument) {
        FollowedDisk disk = disks.get(name);
        return locked(() -> {
            if (verb.equals("sync") && !disk.followed().isWatched()) disk.adoptForeignChanges();
            return disk.command(verb, argument);
        });
    }

    /** The reason for which the disks no longer follow their folders. The nodes run on, on plain folders. */
    public Optional<RecordingFailure> failure() {
        return failure;
    }

    /** Whether a node had to do without io_uring or Linux's AIO. */
    public boolean hasRefusedAsynchronousIo() {
        return hasRefusedAsynchronousIo;
    }

    void noteAsynchronousIo() {
        hasRefusedAsynchronousIo = true;
    }

    Collection<FollowedDisk> all() {
        return disks.values();
    }

    /** Ends the operations of a system call, and returns its part on each disk that it has used. */
    List<DiskCall> takeParts() {
        return all().stream().flatMap(disk -> disk.takeCall().stream()).toList();
    }

    /** Counts bytes that a call may have added to the disks. */
    void requireRoom(long addedBytes) {
        uncheckedBytes += addedBytes;
        if (uncheckedBytes < BYTES_BETWEEN_SIZE_CHECKS) return;
        uncheckedBytes = 0;
        if (all().stream().mapToLong(disk -> bytesOf(disk.visible())).sum() > MAX_BYTES)
            throw RecordingFailure.unsupported("its data exceeds " + (MAX_BYTES >> 20) + " MiB, half of the heap");
    }

    private static long bytesOf(Image image) {
        return image.paths().values().stream()
                .mapToLong(file -> image.content(file).blocks().count() * Content.PAGE_SIZE)
                .sum();
    }

    private void awaitReturn(Syscall call, Syscall.Return action) {
        call.onReturn(result -> locked(() -> {
            action.accept(result);
            takeParts(); // a blocking write syncs nothing
        }));
    }

    void fail(Throwable cause) {
        if (failure.isEmpty()) failure = Optional.of(RecordingFailure.of(cause));
    }

    void locked(Unchecked.Action action) {
        locked(() -> {
            action.run();
            return true;
        });
    }

    /** Gives no result if the disks are closed or have failed. An exception fails them. */
    <T> Optional<T> locked(Unchecked.Call<T> work) {
        lock.lock();
        try {
            return closed || failure.isPresent() ? Optional.empty() : Optional.of(work.call());
        } catch (Exception | OutOfMemoryError e) {
            fail(e);
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            folders.close();
        } finally {
            lock.unlock();
        }
    }
}
