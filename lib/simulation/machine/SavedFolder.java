package simulation.machine;

import disk.SpecialFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Unchecked;
import simulation.kernel.NotRestorable;
import trace.FileStatus;
import trace.NativeFiles;

/** A copy of all that programs have written to a {@link WritableFolder}. */
final class SavedFolder {
    /** Each run copies the files, so more would cost about as much as a warm-up. */
    private static final long MAX_BYTES = 256 << 20;

    /** A folder comes before its entries, and those are in the order of their creation. */
    private final List<Entry> entries = new ArrayList<>();

    private final Map<FileStatus.Id, Path> firstNames = new HashMap<>();
    private long bytes;

    private record Entry(
            Path name, FileStatus status, Optional<Instant> time, FileNumbers.Shown shown, Creation creation) {}

    private interface Creation {
        void create(Path root, Path file) throws IOException;
    }

    SavedFolder(Sandbox sandbox, WritableFolder folder, FileNumbers numbers, FileTimes times) throws IOException {
        Deque<Path> pending = new ArrayDeque<>(List.of(folder.changes()));
        while (!pending.isEmpty()) {
            Path file = pending.removeFirst();
            FileStatus status = statusOf(file);
            if (!numbers.isStore(status.id().device())) continue; // an outer file is mounted here
            Path name = folder.changes().relativize(file);
            Creation creation = save(file, name, status);
            FileNumbers.Shown shown = numbers.shown(
                    statusOf(folder.shownIn(sandbox).resolve(name)).id());
            entries.add(new Entry(name, status, times.ifVirtual(status.modified()), shown, creation));
            if (!status.isDirectory()) continue;
            if (folder.overlaid().isPresent())
                requireMerged(file, folder.overlaid().get().resolve(name));
            try (Stream<Path> children = Files.list(file)) {
                children.sorted(Comparator.comparingLong(it -> statusOf(it).id().inode()))
                        .forEach(pending::add);
            }
        }
    }

    private static FileStatus statusOf(Path file) {
        return NativeFiles.linkStatus(file.toString())
                .orElseThrow(() -> new NotRestorable("the file " + file.getFileName() + " is not accessible"));
    }

    private static void requireMerged(Path changes, Path outer) {
        boolean isOpaque = Unchecked.orElse(
                false, () -> Files.readAttributes(changes, "user:*").containsKey("overlay.opaque"));
        if (isOpaque && Files.isDirectory(outer)) throw new NotRestorable("the folder " + outer + " was replaced");
    }

    private Creation save(Path source, Path name, FileStatus status) throws IOException {
        if (status.isDirectory()) return (_, file) -> Files.createDirectory(file);
        Path first = firstNames.putIfAbsent(status.id(), name);
        if (first != null) return (root, file) -> Files.createLink(file, root.resolve(first));
        if (status.isSymlink()) {
            Path target = Files.readSymbolicLink(source);
            return (_, file) -> Files.createSymbolicLink(file, target);
        }
        if (status.isSocket()) return (_, file) -> SpecialFiles.create(file, status.mode());
        if (!status.isRegular()) throw new NotRestorable(name + " is a FIFO or a deleted outer file");
        bytes += status.size();
        if (bytes > MAX_BYTES)
            throw new NotRestorable("the files up to " + name + " exceed " + (MAX_BYTES >> 20) + " MiB");
        byte[] content = Files.readAllBytes(source);
        return (_, file) -> Files.write(file, content, StandardOpenOption.CREATE_NEW);
    }

    /** An existing symbolic link is replaced, and never followed: it could lead out of the sandbox. */
    void restore(Path root, FileNumbers numbers, FileTimes times) throws IOException {
        for (Entry entry : entries) {
            Path file = root.resolve(entry.name());
            Optional<FileStatus> existing = NativeFiles.linkStatus(file.toString());
            if (entry.status().isDirectory()
                    && existing.filter(FileStatus::isDirectory).isPresent()) continue;
            if (existing.isPresent()) Files.delete(file);
            entry.creation().create(root, file);
        }
        for (Entry entry : entries.reversed()) {
            Path file = root.resolve(entry.name());
            if (!entry.status().isSymlink())
                NativeFiles.setPermissions(file.toString(), entry.status().permissions());
            if (entry.time().isPresent()) times.restore(file, entry.time().get());
            numbers.assign(statusOf(file).id(), entry.shown());
        }
    }
}
