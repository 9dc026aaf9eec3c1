///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A node is cut off from the others while its clients go on: it refuses writes, the others serve, and one order explains every answer.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN PartitionedNode
//DEPS ../lib/Casebook.java
//SYSTEM object-store
//NEEDS redis
//TAGS partition links quorum faults
//CLAUSES 1 history.is-linearizable 4 cut-off.write-is-refused 11 majority.write-is-done 17 healed.nodes-agree
//TIMEOUT 300

import static history.linear.Linearizable.linearizable;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import java.time.Duration;
import kit.Case;
import systems.rimio.BlobClients;
import systems.rimio.Rimio;

class PartitionedNode {
    static void main(String[] args) {
        Case.run(args, PartitionedNode::check);
    }

    private static final Duration LIMIT = Duration.ofSeconds(40);

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).links().start();
                var clients = BlobClients.on(c, cluster)) {
            c.step("node 1 is cut off", () -> {
                try (var _ = cluster.network().isolate(1)) {
                    c.check(
                            "cut-off.write-is-refused",
                            cluster.node(1)
                                    .blobs()
                                    .put("minority", c.bytes(100))
                                    .status(),
                            greaterThanOrEqualTo(500));
                    c.check(
                            "majority.write-is-done",
                            cluster.node(2)
                                    .blobs()
                                    .put("majority", c.bytes(100))
                                    .status(),
                            is(201));
                    cluster.pass(Duration.ofSeconds(2));
                }
            });
            c.step("the nodes agree again, and one order explains every answer", () -> {
                cluster.pass(Duration.ofSeconds(1));
                clients.stop();
                c.checkWithin(
                        LIMIT,
                        "healed.nodes-agree",
                        () -> {
                            cluster.pass(Duration.ofMillis(300)); // each look adds its reads to the history
                            return clients.differences();
                        },
                        empty());
                c.check("history.is-linearizable", clients.judge(), linearizable());
            });
        }
    }
}
