///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The leader loses power, then a follower, then all nodes at once, during writes: every acknowledged key is there, every deleted one stays deleted, and no term is lower.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvPowerLoss
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS durability faults power
//CLAUSES 37
//TIMEOUT 300
//MEMORY_MIB 1200

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ABSENT;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import kit.Case;
import systems.KeyValue;
import systems.kv.KvClient;
import systems.kv.KvCluster;
import systems.kv.Load;

class KvPowerLoss {
    static void main(String[] args) {
        Case.run(args, KvPowerLoss::check);
    }

    private static final int KEYS = 40;
    private static final int DELETED = 10;
    private final Case c;
    private final KvCluster cluster;

    private KvPowerLoss(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster =
                KeyValue.cluster(c).nodes(3).orOneNode().onLossyDisks().start()) {
            var run = new KvPowerLoss(c, cluster);
            cluster.stepWithPeers(
                    "the leader loses power during writes", () -> run.lose("leader", Set.of(run.leader())));
            cluster.stepWithPeers(
                    "a follower does",
                    () -> run.lose(
                            "follower",
                            Set.of(cluster.others(run.leader()).iterator().next())));
            c.step("all nodes do at once", () -> run.lose("all", cluster.ids()));
        }
    }

    private int leader() {
        return cluster.waitForLeader(cluster.bounds().failover());
    }

    private void lose(String who, Collection<Integer> nodes) {
        KvClient client = cluster.client();
        Load load = cluster.load(3, 0);
        cluster.waitForAcks(cluster.bounds().failover(), load, 30);
        int term = cluster.term();
        for (int i = 0; i < KEYS; i++)
            c.require(who + ".set", client.set(key(who, i), "value " + i).said(), is(ACKED));
        for (int i = 0; i < DELETED; i++)
            c.require(who + ".deleted", client.delete(key(who, i)).said(), is(ACKED));
        cluster.losePower(nodes);
        load.stop();
        cluster.restart(List.copyOf(nodes).reversed().toArray(Integer[]::new));
        cluster.waitForWrite(cluster.bounds().quorumBack());
        cluster.waitForReady(cluster.ids());
        judge(who, term);
    }

    private String key(String who, int i) {
        return cluster.key(who + i);
    }

    private void judge(String who, int term) {
        KvClient client = cluster.client();
        for (int i = 0; i < DELETED; i++)
            c.check(who + ".deleted-stays-absent", client.get(key(who, i)).said(), is(ABSENT));
        for (int i = DELETED; i < KEYS; i++)
            c.check(who + ".acked-key-is-there", client.get(key(who, i)).said(), is(value("value " + i)));
        c.check(who + ".term-is-not-lower", cluster.term(), greaterThanOrEqualTo(term));
    }
}
