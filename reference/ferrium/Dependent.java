package ferrium;

import common.raft.Status;
import java.util.concurrent.locks.LockSupport;

/** For a defect: a leader that cannot do without its followers (K24). */
final class Dependent {
    private static final long LOOK_EVERY_NANOS = 300_000_000;
    private static final int SILENT_MS = 3000;
    private final RaftNode node;

    Dependent(RaftNode node) { this.node = node; }

    void start() {
        Thread.ofPlatform().daemon().start(() -> {
            while (!hasLostOne(node.raft().status())) LockSupport.parkNanos(LOOK_EVERY_NANOS);
            Runtime.getRuntime().halt(1);
        });
    }

    private static boolean hasLostOne(Status status) {
        return status.followers().entrySet().stream()
            .anyMatch(f -> f.getValue().silence().toMillis() > SILENT_MS && status.membership().votes(f.getKey()));
    }
}
