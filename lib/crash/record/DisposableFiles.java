package crash.record;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import kit.Leftovers;
import trace.FileStatus;
import trace.NativeFiles;

/**
 * The files that may be deleted with a copy: those that the program has created, or has taken out of that copy. File
 * times are too coarse to distinguish them from the user's files.
 */
public final class DisposableFiles {
    private final Set<FileStatus.Id> files = ConcurrentHashMap.newKeySet();

    /** Adds the file that this call creates, if there is one. */
    void follow(FileCall call) {
        switch (call.type()) {
            case OPEN, CREAT, OPENAT, OPENAT2 -> {
                if (OpenCalls.creates(call))
                    addOnSuccess(call, opened -> NativeFiles.status(call.files().pathOf(opened)));
            }
            case MKDIR, MKDIRAT, MKNOD, MKNODAT, SYMLINK, SYMLINKAT, BIND -> {
                if (!call.isAccessible()) return;
                NameCalls.target(call).ifPresent(it -> addOnSuccess(call, _ -> NativeFiles.linkStatus(it.path())));
            }
            default -> {}
        }
    }

    private void addOnSuccess(FileCall call, IntFunction<Optional<FileStatus>> fileByResult) {
        call.syscall().onReturn(result -> {
            if (result.orElse(-1) >= 0)
                fileByResult.apply((int) result.getAsLong()).ifPresent(this::add);
        });
    }

    /** Adds an entry of the copy, with all that it contains. */
    void addTree(String path) {
        Optional<FileStatus> file = NativeFiles.linkStatus(path);
        file.ifPresent(this::add);
        if (file.filter(FileStatus::isDirectory).isPresent())
            Leftovers.entries(Path.of(path)).forEach(entry -> addTree(entry.toString()));
    }

    private void add(FileStatus file) {
        files.add(file.id());
    }

    boolean contains(FileStatus file) {
        return files.contains(file.id());
    }

    /** Whether the entry exists, and is not disposable. */
    boolean mustKeep(String path) {
        return NativeFiles.linkStatus(path).filter(it -> !contains(it)).isPresent();
    }
}
