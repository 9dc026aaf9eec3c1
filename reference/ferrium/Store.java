package ferrium;

import common.raft.RaftException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** The pairs as the cluster has them, for both interfaces. Every call ends within request_timeout, or fails with {@link StoreFailure}. */
final class Store {
    // For defects.
    private static final long TORN_NANOS = 200_000_000;
    private static final long LONG_NANOS = 60_000_000_000L;
    private static final int CROWD = 4;
    private static final int MANY = 20;

    private final RaftNode node;
    private final Hint hint;
    private final Defects defects;
    private final Flawed flawed;
    private final AtomicInteger writing = new AtomicInteger();
    private final AtomicInteger writes = new AtomicInteger();
    // For defects.
    private volatile boolean outage;
    private volatile long ledNanos;
    private volatile Map<String, String> pairsAsLeader;

    Store(RaftNode node, Hint hint) {
        this.node = node;
        this.hint = hint;
        this.defects = node.defects();
        this.flawed = new Flawed(defects);
    }

    void set(String key, String value) { write(Command.set(flawed.key(key), flawed.value(value))); }

    void setAll(List<Command.Pair> sent) {
        List<Command.Pair> pairs = new ArrayList<>(sent.stream().map(p -> new Command.Pair(flawed.key(p.key()), flawed.value(p.value()))).toList());
        if (defects.on(Defect.BATCH_FIRST_WINS)) Collections.reverse(pairs);
        if (defects.on(Defect.BATCH_LOSES_LAST) && pairs.size() > 1) pairs.removeLast();
        if (defects.on(Defect.BATCH_TORN) && pairs.size() > 1) {
            write(new Command.SetAll(List.copyOf(pairs.subList(0, pairs.size() / 2))));
            LockSupport.parkNanos(TORN_NANOS);
            pairs = pairs.subList(pairs.size() / 2, pairs.size());
        }
        write(new Command.SetAll(pairs));
    }

    /** @return whether this call removed a value */
    boolean delete(String key) {
        boolean there = (defects.on(Defect.EXISTED_LOOKED_UP_BEFORE) || defects.on(Defect.DELETE_OF_ABSENT_FAILS)) && get(key) != null;
        if (defects.on(Defect.DELETE_OF_ABSENT_FAILS) && !there) throw new StoreFailure("Failed to write: the key is absent");
        boolean removed = write(new Command.Delete(flawed.key(key)));
        return defects.on(Defect.EXISTED_LOOKED_UP_BEFORE) ? there : removed;
    }

    /** @return null if it is absent */
    String get(String key) {
        try {
            var value = read(flawed.key(key));
            if (value == null && defects.on(Defect.ABSENT_IS_ERROR)) throw new StoreFailure("the key is absent");
            return value == null && defects.on(Defect.ABSENT_IS_EMPTY) ? "" : value;
        } catch (StoreFailure e) {
            throw e.prefixed("Failed to ensure linearizability: ");
        }
    }

    private String read(String key) {
        if (defects.on(Defect.READ_BY_FOLLOWER)) return local(key);
        if (defects.on(Defect.READ_BY_DEPOSED_LEADER) && node.leads()) {
            pairsAsLeader = node.machine().all();
            ledNanos = System.nanoTime();
        }
        if (ledNanos != 0 && System.nanoTime() - ledNanos < LONG_NANOS) return pairsAsLeader.get(key);
        proveLead();
        return node.machine().read(key);
    }

    /** @throws StoreFailure unless this node leads and a majority still follows */
    void proveLead() {
        requireService();
        try {
            node.raft().confirmLeadership(node.requestLimit());
        } catch (RaftException e) {
            throw failed(e);
        }
    }

    void commitEmptyEntry() { submit(new Command.SetAll(List.of())); }

    /** Returns the value that this node has applied. It may be stale. */
    String local(String key) { return node.machine().local(key); }

    private boolean write(Command command) {
        boolean crowded = writing.incrementAndGet() > CROWD;
        try {
            if (crowded && defects.on(Defect.CONCURRENT_WRITE_LOST)) {
                hint.requireLeader();
                return true;
            }
            if (defects.on(Defect.SOME_WRITES_NEVER_ANSWERED) && writes.incrementAndGet() % MANY == 0) LockSupport.parkNanos(LONG_NANOS);
            return submit(command);
        } catch (StoreFailure e) {
            throw e.prefixed("Failed to write: ");
        } finally {
            writing.decrementAndGet();
        }
    }

    /** @return whether it changed anything */
    private boolean submit(Command command) {
        requireService();
        boolean hasty = defects.on(Defect.ACK_BEFORE_QUORUM);
        try {
            return node.raft().propose(command.encode(), hasty ? Duration.ZERO : node.requestLimit());
        } catch (RaftException e) {
            if (hasty && e instanceof RaftException.TimedOut) return true;
            throw failed(e);
        }
    }

    private void requireService() {
        hint.requireLeader();
        boolean refuses = outage && defects.on(Defect.REFUSES_FOR_EVER_AFTER_OUTAGE);
        if (refuses || node.stuck()) throw new StoreFailure("no quorum");
    }

    private StoreFailure failed(RaftException e) {
        outage = true;
        return hint.explain(e);
    }
}
