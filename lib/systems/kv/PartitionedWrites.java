package systems.kv;

import static kit.FailureKind.safety;
import static org.hamcrest.Matchers.empty;

import cluster.Wait;
import fault.CutMode;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;
import kit.Case;
import kit.Few;
import kit.Patience;
import kit.SetupError;
import kit.Together;
import systems.quorum.SteadyLoad;

/** Clients at every node write keys of their own through a partition. Each acknowledged one must be there afterwards. */
public final class PartitionedWrites extends SteadyLoad implements AutoCloseable {
    private static final Duration PACE = Duration.ofMillis(100);
    private static final int READERS = 8;

    private final Case c;
    private final KvCluster cluster;
    /** For each key, where and when it was acknowledged. */
    private final Map<String, String> acknowledged = new ConcurrentSkipListMap<>();

    private PartitionedWrites(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        cluster.ids().forEach(id -> begin("writer-" + id, () -> write(id)));
    }

    /** Cuts off the leader of a cluster with links, or else its first node. */
    public static void judge(Case c, KvCluster cluster) {
        try (var writes = new PartitionedWrites(c, cluster)) {
            c.step("clients write at every node, while one is cut off", writes::partition);
            c.step("each acknowledged write is read", writes::readBack);
        }
    }

    private void write(int node) {
        KvClient client = cluster.node(node).client();
        for (int number = 1; !stopped; number++) {
            String key = "write-" + node + "-" + number;
            if (client.set(key, key).acked()) {
                acknowledged.put(key, "by node " + node + " at " + c.elapsedMs() + " ms");
                countAck();
            }
            LockSupport.parkNanos(PACE.toNanos());
        }
    }

    private void partition() {
        Bounds bounds = cluster.bounds();
        awaitAck();
        int victim =
                cluster.hasSingleLeader() ? cluster.waitForLeader(bounds.failover()) : Collections.min(cluster.ids());
        cluster.network().isolate(CutMode.BLACKHOLE, victim);
        if (cluster.hasSingleLeader()) cluster.waitForLeader(bounds.quorumBack(), cluster.others(victim));
        else cluster.pass(bounds.stepDown());
        awaitAck();
        cluster.network().heal();
        cluster.waitForReady(cluster.ids());
        awaitAck();
        close();
    }

    private void awaitAck() {
        int before = acked();
        cluster.within(
                "acks-in-time",
                cluster.bounds().quorumBack(),
                () -> Wait.Seen.when(acked() > before, "no further write is acknowledged"));
    }

    private void readBack() {
        List<String> keys = List.copyOf(acknowledged.keySet());
        Set<String> lost = new ConcurrentSkipListSet<>();
        Together.share(READERS, keys.size(), i -> {
            String key = keys.get(i);
            Answer read = Patience.lastWhile(
                    answer -> !answer.acked(),
                    cluster.bounds().quorumBack(),
                    () -> cluster.client().get(key));
            if (!read.acked())
                throw SetupError.ofServer("cluster.answers-in-time", "a read of " + key + ": " + read, "");
            if (!read.value().equals(Optional.of(key)))
                lost.add(key + " is " + read + ", acknowledged " + acknowledged.get(key));
        });
        c.note(lost.size() + " of " + keys.size() + " acknowledged writes are lost");
        c.trail().forget();
        c.check("partition.loses-no-acked-write", Few.of(lost), safety(empty()));
    }

    @Override
    public void close() {
        end(KvClient.ATTEMPT.multipliedBy(3));
    }
}
