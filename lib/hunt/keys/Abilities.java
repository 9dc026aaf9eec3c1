package hunt.keys;

import cluster.Cluster;
import cluster.Wait;
import cluster.Wait.Seen;
import deploy.Deployment;
import driver.KeyValueServer.Client;
import fault.BreakableNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import kit.Case;
import workload.Event;
import workload.LoadControl;
import workload.Offers;
import workload.Op;
import workload.WorkloadRunner;

/**
 * The optional operations of a store, as found by trying them.
 *
 * @param firstVersion the version of a key that was written once, if versions count the writes of their key
 */
record Abilities(List<KeyOperation> operations, boolean scans, boolean versions, OptionalLong firstVersion) {
    private static final Key KEY = new Key("hunt-probe", Key.Use.REGISTER);
    private static final int LIMIT_MS = 45_000;

    static Abilities probe(Case c, Deployment deployment, List<Integer> nodes, KeyAccess store) {
        var attempts = new AtomicInteger();
        try (var runner = new WorkloadRunner(c, LoadControl.STEADY, 0)) {
            return Wait.until(
                    "the store takes each kind of request",
                    Duration.ofMillis(Math.round(LIMIT_MS * c.options().timeScale())),
                    new Cluster(deployment.nodes().stream()
                            .map(BreakableNode::process)
                            .toList()),
                    () -> Seen.done(
                            new Probe(runner, store, nodes.get(attempts.getAndIncrement() % nodes.size())).run()));
        }
    }

    /** Its methods throw if the node does not serve. */
    private record Probe(WorkloadRunner runner, KeyAccess store, int node) {
        Abilities run() throws IOException {
            Map<KeyOperation, KeyOp> optional = new EnumMap<>(KeyOperation.class);
            optional.put(KeyOperation.CAS, new KeyOp.Cas(KEY, "a", "b"));
            optional.put(KeyOperation.LOCAL_GET, new KeyOp.Get(KEY, true, false));
            optional.put(KeyOperation.APPEND, new KeyOp.Append(KEY, "c"));
            optional.put(KeyOperation.BATCH, new KeyOp.Batch(Map.of(KEY.name(), "d")));
            send(new KeyOp.Set(KEY, "a"));
            List<KeyOperation> operations = new ArrayList<>(List.of(KeyOperation.SET, KeyOperation.DELETE));
            for (var entry : optional.entrySet())
                if (store.mayOffer(entry.getKey()) && send(new Offers<>(entry.getValue())))
                    operations.add(entry.getKey());
            boolean versions = send(new Offers<>(new KeyOp.Get(KEY, false, true)));
            boolean scans = send(new Offers<>(new KeyOp.Scan(KEY.name(), false)));
            return new Abilities(operations, scans, versions, versions ? firstVersion() : OptionalLong.empty());
        }

        private <R> R send(Op<Client, R> op) throws IOException {
            Event<Op<Client, R>, R> event = runner.send(store.connector(), node, op);
            if (!event.ok()) throw new IOException(event.error());
            return event.result();
        }

        private OptionalLong firstVersion() throws IOException {
            String name = KEY.name() + System.nanoTime();
            List<Long> versions = new ArrayList<>();
            for (String written : List.of(name, name + "-other", name)) {
                var key = new Key(written, Key.Use.REGISTER);
                send(new KeyOp.Set(key, "a"));
                versions.add(Long.valueOf(
                        Objects.toString(send(new KeyOp.Get(key, false, true)).version(), "-1")));
            }
            long first = versions.getFirst();
            return versions.equals(List.of(first, first, first + 1)) ? OptionalLong.of(first) : OptionalLong.empty();
        }
    }

    boolean readsLocally() {
        return operations.contains(KeyOperation.LOCAL_GET);
    }

    KeyOp.Get get(Key key, boolean locally) {
        return new KeyOp.Get(key, locally, versions);
    }
}
