///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Many keys and many megabytes are read at once at other nodes, and are whole after a catch-up and a restart.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvMuchData
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS faults
//CLAUSES 3 fill.* 5 restarted.* 10 *.batches-are-whole 15 *.large-values-are-whole 18 returned.*
//TIMEOUT 420
//MEMORY_MIB 900

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import java.util.List;
import java.util.stream.IntStream;
import kit.Case;
import systems.KeyValue;
import systems.kv.Capability;
import systems.kv.KvClient;
import systems.kv.KvCluster;
import systems.kv.Request.Pair;

/** Servers load, copy and apply their data in chunks of so many keys or bytes; here there is more than one chunk. */
class KvMuchData {
    static void main(String[] args) {
        Case.run(args, KvMuchData::check);
    }

    /** A prime, so that a round number of keys ends within a batch. */
    private static final int BATCH = 97;

    private static final int BATCHES = 110;
    /** Without batches each key is a request. */
    private static final int ROWS_OF_SINGLE_KEYS = 12;

    private static final int LARGE_VALUES = 10;
    private static final int LARGE_CHARS = 900_000;
    private final Case c;
    private final KvCluster cluster;
    private final int rows;
    private int away;

    KvMuchData(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        rows = cluster.has(Capability.BATCH) ? BATCHES : ROWS_OF_SINGLE_KEYS;
    }

    static void check(Case c) {
        var cluster = KeyValue.cluster(c).nodes(3).orOneNode().start();
        try {
            var run = new KvMuchData(c, cluster);
            c.step("a follower is away, and the others take many keys and large values", run::fill);
            cluster.stepWithPeers("it returns, and has them", run::returned);
            c.step("all nodes are killed, and have them after their start", run::restarted);
        } finally {
            cluster.closeUnjudged(); // the usual end would read every key at every node
        }
    }

    private static String key(int row, int column) {
        return "row-" + row + "-" + column;
    }

    private static String text(int row, int column) {
        return (row + "/" + column + " ").repeat(40);
    }

    private static String large(int number) {
        return ("" + (char) ('a' + number)).repeat(LARGE_CHARS);
    }

    void fill() {
        int leader = cluster.waitForLeader(cluster.bounds().failover());
        if (cluster.hasPeers()) {
            away = cluster.others(leader).iterator().next();
            cluster.kill(away);
        }
        KvClient writer = cluster.clientFrom(leader);
        KvClient reader = cluster.clientFrom(
                cluster.others(leader, away).stream().findFirst().orElse(leader));
        for (int row = 0; row < rows; row++) {
            c.require("fill.acked", written(writer, row), everyItem(is(ACKED)));
            c.check("fill.is-read-at-once", reader.get(key(row, BATCH - 1)).said(), is(value(text(row, BATCH - 1))));
        }
        for (int i = 0; i < LARGE_VALUES; i++) {
            c.require("fill.acked", List.of(writer.set("large-" + i, large(i)).said()), everyItem(is(ACKED)));
            c.check("fill.is-read-at-once", reader.get("large-" + i).said(), is(value(large(i))));
        }
    }

    private List<String> written(KvClient writer, int row) {
        List<Pair> pairs = IntStream.range(0, BATCH)
                .mapToObj(i -> new Pair(key(row, i), text(row, i)))
                .toList();
        if (cluster.has(Capability.BATCH)) return List.of(writer.batchSet(pairs).said());
        return pairs.stream()
                .map(pair -> writer.set(pair.key(), pair.value()).said())
                .toList();
    }

    /** The last key of each batch stands for it. */
    private void holds(String id, int node) {
        cluster.waitForCaughtUp(cluster.bounds().caughtUpBySnapshot(), node);
        for (int row = 0; row < rows; row++)
            c.check(
                    id + ".batches-are-whole",
                    cluster.node(node).held(key(row, BATCH - 1)).said(),
                    is(value(text(row, BATCH - 1))));
        for (int i = 0; i < LARGE_VALUES; i++)
            c.check(
                    id + ".large-values-are-whole",
                    cluster.node(node).held("large-" + i).said(),
                    is(value(large(i))));
    }

    void returned() {
        cluster.restart(away);
        holds("returned", away);
    }

    void restarted() {
        cluster.kill(cluster.ids());
        cluster.restart(cluster.ids().toArray(Integer[]::new));
        cluster.waitForWrite(cluster.bounds().quorumBack());
        for (int node : cluster.ids()) holds("restarted", node);
    }
}
