package hunt.keys;

import cluster.Wait.Seen;
import driver.KeyValueServer.Client;
import hunt.Round;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.apache.commons.lang3.ObjectUtils;
import workload.Connector;

/** A store with revisions, as its {@link RevisionWorkloads workloads} reach it in one round. */
record RevisionedStore(Round round, KeyAccess access, List<Integer> nodes, Compactor compactor) {
    Connector<Client> connector() {
        return access.connector();
    }

    /** For a writer, which a request that was lost with a leader would otherwise block for most of the round. */
    Connector<Client> impatient() {
        return new Impatient(connector(), round);
    }

    private record Impatient(Connector<Client> usual, Round round) implements Connector<Client> {
        private static final Duration MARGIN = Duration.ofMillis(500);

        @Override
        public Duration timeout() {
            return ObjectUtils.min(
                    usual.timeout(), round.failoverTime().multipliedBy(2).plus(MARGIN));
        }

        @Override
        public Client connect(int node) throws Exception {
            return usual.connect(node);
        }

        @Override
        public boolean isOpen(Client client) {
            return usual.isOpen(client);
        }

        @Override
        public boolean reuse(int node, Client client) {
            return usual.reuse(node, client);
        }

        @Override
        public void close(Client client) throws Exception {
            usual.close(client);
        }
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
