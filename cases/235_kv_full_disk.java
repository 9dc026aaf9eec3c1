///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The disk of a follower runs full, then that of the leader, then all disks: the others serve, and once there is room again, so does every node, with all that was acknowledged.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvFullDisk
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS durability faults power
//CLAUSES 38
//TIMEOUT 420
//MEMORY_MIB 1200

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ACKED;

import fault.Injected;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kit.Case;
import kit.Patience;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.Burst;
import systems.kv.KvClient;
import systems.kv.KvCluster;

class KvFullDisk {
    static void main(String[] args) {
        Case.run(args, KvFullDisk::check);
    }

    private static final int WRITES = 40;
    /** A server with a preallocated log needs space only at its next flush. */
    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(2);

    private final Case c;
    private final KvCluster cluster;
    private final Map<String, String> acknowledged = new LinkedHashMap<>();

    private KvFullDisk(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster =
                KeyValue.cluster(c).nodes(3).orOneNode().onLossyDisks().start()) {
            var run = new KvFullDisk(c, cluster);
            c.step("a value is set while there is room", run::setFirst);
            cluster.stepWithPeers("a follower's disk is full: the others serve", run::followerIsFull);
            cluster.stepWithPeers("the leader's is: another node serves", () -> run.leaderIsFull(run.leader()));
            c.step("all are: no answer promises what is not kept", () -> run.fill("all", cluster.ids(), _ -> {}));
        }
    }

    private static String value(int i) {
        return "x".repeat(20_000) + i;
    }

    private void setFirst() {
        String key = cluster.key("before");
        c.require("before.acked", cluster.client().set(key, value(0)).said(), is(ACKED));
        acknowledged.put(key, value(0));
    }

    private int leader() {
        return cluster.waitForLeader(cluster.bounds().failover());
    }

    private void followerIsFull() {
        Set<Integer> follower = Set.of(cluster.others(leader()).iterator().next());
        fill("follower", follower, writes -> c.check("follower.all-acked", writes.said(), everyItem(is(ACKED))));
    }

    private void leaderIsFull(int leader) {
        // it knows the leader, too: where followers pass nothing on, a leader that is never asked has no cause to leave
        KvClient client = cluster.clientFrom(cluster.others(leader).iterator().next());
        fill(
                "leader",
                Set.of(leader),
                _ -> c.checkWithin(
                        cluster.bounds().failover(),
                        "leader.others-serve",
                        () -> client.set(cluster.key("served"), "by others").acked(),
                        is(true)));
    }

    private long shortages(int id) {
        return cluster.node(id).findLossyDisk().orElseThrow().activity().shortages();
    }

    /** A node has nothing to write if its peers failed first. It has once they are back and a new term begins. */
    private void hitIdleNodes(Map<Integer, Injected> full, Map<Integer, Long> shortagesBefore) {
        Map<Boolean, List<Integer>> byHit = full.keySet().stream()
                .collect(Collectors.partitioningBy(id -> shortages(id) > shortagesBefore.get(id)));
        if (byHit.get(false).isEmpty() || byHit.get(true).isEmpty()) return;
        for (int id : byHit.get(true)) {
            full.get(id).undo();
            cluster.node(id).process().stop();
            cluster.node(id).launch();
        }
        for (int id : byHit.get(false))
            Patience.lastWhile(shortagesBefore.get(id)::equals, cluster.bounds().failover(), () -> shortages(id));
    }

    /** All writes may fit into space that a server has preallocated, but its next start needs new files. */
    private void restartIfNotHit(int id, long shortagesBefore) {
        if (shortages(id) > shortagesBefore) return;
        cluster.node(id).process().stop();
        cluster.node(id).launch();
        Patience.lastWhile(now -> now == shortagesBefore, cluster.bounds().failover(), () -> shortages(id));
    }

    /** A server may end when it cannot write; all that could not are started again when there is room. */
    private void fill(String who, Collection<Integer> nodes, Consumer<Burst> meanwhile) {
        Map<Integer, Long> shortagesBefore = nodes.stream().collect(Collectors.toMap(id -> id, this::shortages));
        Map<Integer, Injected> full = new LinkedHashMap<>();
        nodes.forEach(id -> full.put(id, cluster.node(id).fillDisk()));
        Set<Integer> roomy =
                cluster.others(nodes.toArray(Integer[]::new)); // whoever asks the others may lose his answer with them
        Burst writes = Burst.of(
                WRITES,
                i -> cluster.clientAmong(roomy.isEmpty() ? cluster.ids() : roomy)
                        .set(cluster.key(who + i), value(i)));
        List<Answer> answers = writes.answers();
        IntStream.range(0, WRITES)
                .filter(i -> answers.get(i).acked())
                .forEach(i -> acknowledged.put(cluster.key(who + i), value(i)));
        shortagesBefore.forEach((id, before) -> Patience.lastWhile(before::equals, FLUSH_LIMIT, () -> shortages(id)));
        if (roomy.isEmpty()) hitIdleNodes(full, shortagesBefore);
        meanwhile.accept(writes);
        shortagesBefore.forEach(this::restartIfNotHit);
        full.values().forEach(Injected::undo);
        nodes.forEach(id -> cluster.node(id).process().stop()); // also one that is just ending
        cluster.restart(nodes.toArray(Integer[]::new));
        cluster.waitForReady(cluster.ids());
        nodes.forEach(id -> cluster.waitForCaughtUp(cluster.bounds().caughtUp(), id));
        acknowledged.forEach((key, value) ->
                c.check(who + ".acked-key-is-there", cluster.client().get(key).said(), is(Answer.value(value))));
    }
}
