///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION One node after the other becomes the next release, and then the old one again: each reads and replaces what the others wrote, whichever release they are.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN Upgrade
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS upgrade faults
//CLAUSES 60

import static kit.SameBytes.sameBytes;
import static org.hamcrest.Matchers.*;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import kit.Case;
import systems.rimio.Rimio;
import systems.rimio.RimioCluster;
import systems.rimio.RimioNode;

class Upgrade {
    static void main(String[] args) {
        Case.run(args, Upgrade::check);
    }

    private static final int OBJECTS = 6;
    private final Case c;
    private final RimioCluster cluster;
    private final Map<String, byte[]> bodies = new LinkedHashMap<>();

    private Upgrade(Case c, RimioCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster =
                Rimio.cluster(c).nodes(3).minWriteReplicas(2).upgradable().start()) {
            var run = new Upgrade(c, cluster);
            c.step("each node becomes the next release", () -> run.roll("upgrade", RimioNode::upgrade));
            c.step("each becomes the old one again", () -> run.roll("rollback", RimioNode::downgrade));
        }
    }

    private void roll(String way, Consumer<RimioNode> change) {
        write(way, cluster.node(1));
        for (RimioNode node : cluster.nodes()) {
            change.accept(node);
            cluster.awaitReady();
            for (RimioNode reader : cluster.nodes())
                bodies.forEach((path, body) -> c.check(
                        way + ".get-acknowledged-body", reader.blobs().get(path).body(), sameBytes(body)));
            write(way, node);
        }
    }

    /** The same paths each time: a value is replaced by whichever release. */
    private void write(String way, RimioNode node) {
        for (int i = 0; i < OBJECTS; i++) {
            String path = cluster.path("upgrade/" + i);
            byte[] body = c.bytes(700 + i);
            c.check(way + ".put-answers-201", node.blobs().put(path, body).status(), is(201));
            bodies.put(path, body);
        }
    }
}
