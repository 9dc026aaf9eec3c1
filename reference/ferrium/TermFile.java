package ferrium;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** The file in which Apache Ratis keeps a node's term and vote. */
final class TermFile {
    private TermFile() {}

    /**
     * Ratis 3.3.0 replaces the file by an empty one when an election meets a full disk, and then does not start. The
     * old vote is lost, so the node goes on in a term in which it cannot have voted: the time in milliseconds, which
     * grows faster than elections are held.
     */
    static void mendIfEmpty(Path dataDir) throws IOException {
        Path file = dataDir.resolve("raft/" + RaftNode.GROUP.getUuid() + "/current/raft-meta");
        if (!Files.exists(file) || Files.size(file) > 0) return;
        Path mended = Files.writeString(
                file.resolveSibling("raft-meta.tmp"),
                "term=" + System.currentTimeMillis() + "\nvotedFor=\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        Files.move(mended, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
