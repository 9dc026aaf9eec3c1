///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The clocks of the nodes are hours apart: the last acknowledged write counts, not the one with the latest time.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN ObjectStoreClocks
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS native faults clock
//CLAUSES 62

import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.oneOf;

import cluster.NodeClock;
import java.time.Duration;
import java.util.List;
import kit.Case;
import kit.Digests;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

class ObjectStoreClocks {
    static void main(String[] args) {
        Case.run(args, ObjectStoreClocks::check);
    }

    private static final Duration FAR = Duration.ofHours(2);
    private static final String PATH = "clocks/value";
    private final Case c;
    private final RimioCluster cluster;

    private ObjectStoreClocks(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        NodeClock.requireSupport();
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            var run = new ObjectStoreClocks(c, cluster);
            RimioNode ahead = cluster.node(1), right = cluster.node(2), behind = cluster.node(3);
            try (var _ = ahead.clock(FAR);
                    var _ = behind.clock(FAR.negated())) {
                c.step(
                        "each write has an earlier time",
                        () -> List.of(ahead, right, behind).forEach(run::put));
                c.step("a deletion has an earlier time than the value", () -> {
                    run.put(ahead);
                    run.delete(behind);
                });
                c.step("a value has an earlier time than the deletion", () -> {
                    run.put(ahead);
                    run.delete(ahead);
                    run.put(behind);
                });
                run.put(ahead);
            }
            c.step("the clock that was ahead is right again", () -> run.put(ahead));
        }
    }

    private void put(RimioNode through) {
        byte[] body = c.bytes(100);
        c.require("put.is-acknowledged", through.blobs().put(PATH, body).status(), is(201));
        for (RimioNode node : cluster.nodes())
            c.check(
                    "written.last-one-counts",
                    Digests.sha256(node.blobs().get(PATH).body()),
                    is(Digests.sha256(body)));
    }

    private void delete(RimioNode through) {
        c.require("delete.is-acknowledged", through.blobs().delete(PATH).status(), is(oneOf(200, 204)));
        for (RimioNode node : cluster.nodes())
            c.check("deleted.stays-absent", node.blobs().get(PATH).status(), is(oneOf(404, 410)));
    }
}
