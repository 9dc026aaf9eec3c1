package hunt.keys;

import driver.KeyValueServer.Client;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;
import search.Dice;
import workload.Caller;
import workload.ClientGroup;
import workload.Op;

/** Compacts a store's history during one round. Its workloads share it, since a compaction concerns all keys. */
final class Compactor {
    private static final int REST_MS = 300;
    private static final int BACKOFF_MS = 1500;

    /** It changes no key, so a hunt does not count it as a write. */
    record CompactRevisions(long revision) implements Op.Read<Client, Void> {
        @Override
        public Void send(Client client) throws Exception {
            client.compactRevisions(revision);
            return null;
        }

        /** No check needs it, and a slow store may never answer it in time. */
        @Override
        public List<String> requiredFeatures() {
            return List.of();
        }
    }

    private final boolean offered;
    private final AtomicBoolean hasClient = new AtomicBoolean();
    private final AtomicLong oldest = new AtomicLong();
    private final AtomicInteger completed = new AtomicInteger();
    private int unanswered;

    Compactor(boolean offered) {
        this.offered = offered;
    }

    /** The first workload that asks gets a client, and draws the revisions. */
    ClientGroup<Client> clients(RevisionedStore store, ToLongFunction<Dice> draw) {
        return ClientGroup.background("compactor", store.connector(), store.nodes(), caller -> compact(caller, draw))
                .impatient()
                .count(offered && !hasClient.getAndSet(true) ? 1 : 0)
                .restingMs(REST_MS)
                .roaming();
    }

    /** A store that is still compacting gets more time, or its compactions would only queue up. */
    private void compact(Caller<Client> caller, ToLongFunction<Dice> draw) {
        long revision = draw.applyAsLong(caller.dice());
        if (revision <= oldest()) return;
        var compaction = caller.send(new CompactRevisions(revision));
        if (compaction.rejected()) return;
        learn(revision);
        if (compaction.ok()) completed.incrementAndGet();
        unanswered = compaction.ok() ? 0 : unanswered + 1;
        caller.hold(unanswered * BACKOFF_MS);
    }

    /** The oldest revision that the store probably has. It guides draws, and no check. */
    long oldest() {
        return oldest.get();
    }

    void learn(long compacted) {
        oldest.accumulateAndGet(compacted, Math::max);
    }

    boolean isShortOf(int compactions) {
        return offered && completed.get() < compactions;
    }
}
