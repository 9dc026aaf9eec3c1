package hunt.keys;

import cluster.Wait.Seen;
import driver.KeyValueServer.Client;
import hunt.Round;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import workload.Connector;

/** A store with revisions, as its {@link RevisionWorkloads workloads} reach it in one round. */
record RevisionedStore(Round round, KeyAccess access, List<Integer> nodes, Compactor compactor) {
    Connector<Client> connector() {
        return access.connector();
    }

    /** Tries the undamaged nodes in turn, since some stores serve only at their leader. */
    void awaitAtAnyNode(String condition, IntFunction<Seen<Boolean>> probe) {
        List<Integer> intact = nodes.stream()
                .filter(node -> !round.damagedNodes().contains(node))
                .toList();
        if (intact.isEmpty()) return;
        var attempts = new AtomicInteger();
        round.await(condition, () -> probe.apply(intact.get(attempts.getAndIncrement() % intact.size())));
    }
}
