///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Values that were set read back the same through every node, alone, at the same time and in a batch; a deleted key is absent on every node, and nothing else changes.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvOperations
//DEPS ../lib/Casebook.java
//SYSTEM ferrium
//TAGS quick
//CLAUSES 1 get.* set.replaces 2 delete.absent-through-every-node delete-again.* 3 get.exact-value-through-every-node 7 *.acked *.all-acked 9 10 batch.counts-its-pairs
//TIMEOUT 240
//MEMORY_MIB 900

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ABSENT;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kit.Case;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.Burst;
import systems.kv.Capability;
import systems.kv.KvCluster;
import systems.kv.Request.Pair;

class KvOperations {
    static void main(String[] args) { Case.run(args, KvOperations::check); }

    private static final int TOGETHER = 10;
    private final Case c;
    private final KvCluster cluster;
    /** Values by their keys; each two keys differ in little. */
    private final Map<String, String> stored = new LinkedHashMap<>();
    private final String first;
    private final String second;

    KvOperations(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        first = cluster.key("Alice");
        second = cluster.key("Bob");
        for (String name : List.of("Alice", "Bob", "Charlie", "30", "3")) stored.put(cluster.key(name), name);
    }

    static void check(Case c) {
        try (var cluster = KeyValue.cluster(c).nodes(3).orOneNode().start()) {
            var run = new KvOperations(c, cluster);
            c.step("five values are set, and read through every node", run::values);
            c.step("ten values are set at the same time", run::together);
            cluster.step(Capability.BATCH, "ten values are set in a batch", run::batch);
            c.step("one is deleted, and deleted again: it is absent everywhere, and the others stay", run::delete);
        }
    }

    /** Right after the acknowledgement, by clients that begin at each node. */
    private void everywhere(String id, String key, String said) {
        for (int node : cluster.ids()) c.check(id, cluster.clientFrom(node).get(key).said(), is(said));
    }

    void values() {
        stored.forEach((key, wanted) -> {
            c.check("set.acked", cluster.client().set(key, wanted).said(), is(ACKED));
            everywhere("get.exact-value-through-every-node", key, value(wanted));
        });
        everywhere("get.never-set-is-absent", cluster.key("nobody"), ABSENT);
        c.check("set.replaces", cluster.client().set(first, "Alicia").said(), is(ACKED));
        everywhere("get.later-value-replaces", first, value("Alicia"));
        stored.put(first, "Alicia");
    }

    void together() {
        List<String> keys = IntStream.range(0, TOGETHER).mapToObj(i -> cluster.key("together" + i)).toList();
        Burst burst = Burst.of(TOGETHER, i -> cluster.client().set(keys.get(i), "value_" + i));
        c.check("together.all-acked", burst.said(), everyItem(is(ACKED)));
        c.witness("sets at the same time", burst.peakOverlap(), greaterThanOrEqualTo(2));
        for (int i = 0; i < TOGETHER; i++) everywhere("together.exact-value-through-every-node", keys.get(i), value("value_" + i));
    }

    void batch() {
        List<Pair> pairs = IntStream.range(0, TOGETHER).mapToObj(i -> new Pair(cluster.key("batch" + i), "batch_value_" + i)).toList();
        Answer answer = cluster.client().batchSet(pairs);
        c.check("batch.acked", answer.said(), is(ACKED));
        c.check("batch.counts-its-pairs", answer.count(), is(TOGETHER));
        for (Pair p : pairs) everywhere("batch.exact-value-through-every-node", p.key(), value(p.value()));
    }

    void delete() {
        c.check("delete.acked", cluster.client().delete(second).said(), is(ACKED));
        everywhere("delete.absent-through-every-node", second, ABSENT);
        c.check("delete-again.acked", cluster.client().delete(second).said(), is(ACKED));
        everywhere("delete-again.still-absent", second, ABSENT);
        stored.remove(second);
        stored.forEach((key, wanted) -> everywhere("delete.others-stay", key, value(wanted)));
    }
}
