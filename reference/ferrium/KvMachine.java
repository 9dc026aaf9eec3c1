package ferrium;

import common.raft.Encodable;
import common.raft.StateMachine;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** The key-value pairs, held in memory. Applying a command returns whether it changed them. */
final class KvMachine implements StateMachine<Boolean> {
    private static final int LARGE_CHARS = 32 << 10;
    private static final long LAG_NANOS = 300_000_000;

    private final Defects defects;
    private final Slips slips;
    /** For a defect: what the last change changed, and what was there before. */
    private final Map<String, String> before = new HashMap<>();
    private long changedNanos;
    private Map<String, String> pairs = new HashMap<>();

    KvMachine(Defects defects, Slips slips) {
        this.defects = defects;
        this.slips = slips;
    }

    /** The value here and now, or null: what this node has applied, not what the cluster has acknowledged. */
    synchronized String local(String key) { return pairs.get(key); }

    synchronized Map<String, String> all() { return new HashMap<>(pairs); }

    /** The value for a read that has proved that this node leads, or null. */
    synchronized String read(String key) {
        boolean lags = defects.on(Defect.READ_LAGS) && before.containsKey(key) && System.nanoTime() - changedNanos < LAG_NANOS;
        return lags ? before.get(key) : pairs.get(key);
    }

    @Override public Boolean apply(byte[] encoded) {
        var command = Command.decoded(encoded);
        return !slips.skips(command) && apply(command);
    }

    private synchronized boolean apply(Command command) {
        if (defects.on(Defect.READ_LAGS)) remember(command);
        return switch (command) {
            case Command.SetAll all -> {
                for (var pair : all.pairs()) set(pair);
                yield true;
            }
            case Command.Delete delete -> {
                boolean existed = pairs.remove(delete.key()) != null;
                if (defects.on(Defect.DELETE_REMOVES_PREFIX)) pairs.keySet().removeIf(k -> k.startsWith(delete.key()));
                yield (existed || defects.on(Defect.DELETE_ALWAYS_EXISTED)) && !defects.on(Defect.DELETE_NEVER_EXISTED);
            }
        };
    }

    private void set(Command.Pair pair) {
        if (defects.on(Defect.EMPTY_VALUE_IS_ABSENT) && pair.value().isEmpty()) pairs.remove(pair.key());
        else if (defects.on(Defect.SET_KEEPS_FIRST_VALUE)) pairs.putIfAbsent(pair.key(), pair.value());
        else pairs.put(pair.key(), pair.value());
    }

    private void remember(Command command) {
        if (command instanceof Command.SetAll all && all.pairs().isEmpty()) return;
        before.clear();
        changedNanos = System.nanoTime();
        if (command instanceof Command.SetAll all) all.pairs().forEach(p -> before.put(p.key(), pairs.get(p.key())));
        if (command instanceof Command.Delete delete) before.put(delete.key(), pairs.get(delete.key()));
    }

    @Override public Encodable snapshot() {
        var kept = all();
        if (defects.on(Defect.SNAPSHOT_SKIPS_LARGE_VALUES)) kept.values().removeIf(v -> v.length() > LARGE_CHARS);
        Log.info("taking a snapshot of " + kept.size() + " pairs");
        return out -> {
            out.writeInt(kept.size());
            for (var pair : kept.entrySet()) {
                Command.write(out, pair.getKey());
                Command.write(out, pair.getValue());
            }
        };
    }

    @Override public synchronized void restore(DataInputStream in) throws IOException {
        pairs = new HashMap<>();
        if (defects.on(Defect.SNAPSHOT_NOT_LOADED)) return;
        for (int left = in.readInt(); left > 0; left--) pairs.put(Command.read(in), Command.read(in));
    }
}
