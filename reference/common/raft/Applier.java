package common.raft;

import java.io.IOException;
import java.util.function.BiConsumer;

/** Applies the committed entries to the state machine, and replaces them by a snapshot from time to time. */
final class Applier<R> {
    private static final long SNAPSHOT_BYTES = 4 << 20;

    private final Raft<R> raft;
    private final RaftLog log;
    private final StateMachine<R> machine;
    private final SnapshotFile snapshots;
    private long applied;
    private boolean takingSnapshot;
    private boolean closed;

    /** Loads the snapshot, if there is one. */
    Applier(Raft<R> raft, StateMachine<R> machine, Disk disk) throws IOException {
        this.raft = raft;
        this.machine = machine;
        log = raft.log();
        snapshots = new SnapshotFile(disk, raft.settings().syncsSnapshots());
        if (snapshots.exists()) load(snapshots.read());
        if (applied < log.base().index())
            throw new IOException("the log in " + disk.folder() + " needs a later snapshot than is there");
    }

    Position applied() {
        return log.position(applied);
    }

    /** Any thread may call it. */
    Snapshot latestSnapshot() throws IOException {
        return snapshots.read();
    }

    /** @param results is given the index and the result of each command */
    void applyCommitted(BiConsumer<Long, R> results) {
        for (; applied < log.commit(); applied++) {
            Entry entry = log.entry(applied + 1);
            if (entry.kind() == Entry.Kind.COMMAND) results.accept(applied + 1, machine.apply(entry.data()));
        }
        long entries = applied - log.base().index();
        boolean isLarge = entries > 0 && log.addedBytes() >= SNAPSHOT_BYTES;
        if (!takingSnapshot && (isLarge || entries >= raft.settings().snapshotEntries())) takeSnapshot();
    }

    private void takeSnapshot() {
        takingSnapshot = true;
        Position position = applied();
        Membership membership = log.membershipAt(applied);
        Encodable content = Snapshot.content(position, membership, machine.snapshot());
        raft.thread("snapshot").start(() -> {
            snapshots.write(position, content);
            synchronized (raft) {
                if (!closed) log.startAfter(position, membership);
                takingSnapshot = false;
            }
        });
    }

    /** Takes over a leader's snapshot, unless the log is committed that far. */
    void install(Snapshot snapshot) throws IOException {
        if (snapshot.position().index() <= log.commit()) return;
        snapshots.write(snapshot.position(), out -> out.write(snapshot.bytes()));
        load(snapshot);
    }

    private void load(Snapshot snapshot) throws IOException {
        log.startAfter(snapshot.position(), snapshot.membership());
        applied = snapshot.position().index();
        snapshot.restore(machine);
    }

    void close() {
        closed = true;
        snapshots.close();
    }
}
