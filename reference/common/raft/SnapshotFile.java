package common.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The latest snapshot of a member. Any thread may use it. */
final class SnapshotFile {
    private final Disk disk;
    private final Path path;
    private final boolean syncs;
    private long writtenIndex;

    SnapshotFile(Disk disk, boolean syncs) {
        this.disk = disk;
        this.syncs = syncs;
        path = disk.folder().resolve("snapshot");
    }

    boolean exists() {
        return Files.exists(path);
    }

    synchronized Snapshot read() throws IOException {
        return Snapshot.of(Files.readAllBytes(path));
    }

    /** Does nothing if a later snapshot was written meanwhile. */
    synchronized void write(Position position, Encodable content) {
        if (position.index() <= writtenIndex) return;
        disk.write(() -> disk.replace(path, content, syncs));
        writtenIndex = position.index();
    }

    /** Waits for a write in progress, and ignores all later ones. */
    synchronized void close() {
        writtenIndex = Long.MAX_VALUE;
    }
}
