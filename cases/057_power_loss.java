///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION What was acknowledged survives the loss of power, of each node in turn and of all at once; what was deleted stays deleted.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN PowerLoss
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS durability faults power
//CLAUSES 59

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kit.Case;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

class PowerLoss {
    static void main(String[] args) {
        Case.run(args, PowerLoss::check);
    }

    /** Each request takes a tenth of a second on such a disk. What is not synced is lost, however little it is. */
    private static final int OBJECTS = 2;

    private final Case c;
    private final RimioCluster cluster;
    private final Map<String, byte[]> bodies = new LinkedHashMap<>();

    private PowerLoss(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster =
                Rimio.cluster(c).nodes(3).minWriteReplicas(2).onLossyDisks().start()) {
            var run = new PowerLoss(c, cluster);
            for (int n = 1; n <= 3; n++) {
                RimioNode node = cluster.node(n);
                c.step(
                        "node " + n + " loses power right after it acknowledged",
                        () -> run.lose("one", node, List.of(node)));
            }
            c.step("all nodes lose power at once", () -> run.lose("all", cluster.node(2), cluster.nodes()));
        }
    }

    private void lose(String who, RimioNode asked, List<RimioNode> nodes) {
        String gone = cluster.path("power/" + asked.id() + who + "-gone");
        for (int i = 0; i < OBJECTS; i++) put(asked, cluster.path("power/" + asked.id() + who + i));
        put(asked, gone);
        c.check("delete.answers-204", asked.blobs().delete(gone).status(), is(oneOf(204, 200)));
        bodies.remove(gone);
        nodes.forEach(RimioNode::losePower);
        nodes.forEach(RimioNode::launch);
        cluster.awaitReady();
        for (RimioNode node : cluster.nodes()) {
            bodies.forEach((path, body) -> c.check(
                    who + ".get-acknowledged-body", node.blobs().get(path).body(), sameBytes(body)));
            c.check(who + ".deleted-stays-deleted", node.blobs().get(gone).status(), is(410));
        }
    }

    private void put(RimioNode node, String path) {
        byte[] body = c.bytes(700);
        c.check("put.answers-201", node.blobs().put(path, body).status(), is(201));
        bodies.put(path, body);
    }
}
