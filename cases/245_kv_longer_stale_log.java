///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A former leader whose log is longer, but of an older term, does not undo what its successor confirmed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvLongerStaleLog
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS faults links
//CLAUSES 5 confirmed.* 7 majority.acks
//TIMEOUT 420
//MEMORY_MIB 900

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import fault.Injected;
import java.time.Duration;
import java.util.Set;
import kit.Case;
import systems.KeyValue;
import systems.kv.Burst;
import systems.kv.KvCluster;

/** The log with the later term is the newer one (Raft 5.4.1). Chance decides which node asks for votes first. */
class KvLongerStaleLog {
    static void main(String[] args) {
        Case.run(args, KvLongerStaleLog::check);
    }

    private static final int ROUNDS = 5;
    private static final int UNCONFIRMED = 30;

    static void check(Case c) {
        try (var cluster = KeyValue.cluster(c).nodes(3).links().start()) {
            for (int round = 1; round <= ROUNDS; round++) {
                String key = cluster.key("round-" + round);
                c.step("round " + round + ": the former leader meets one other node", () -> round(c, cluster, key));
            }
        }
    }

    private static void round(Case c, KvCluster cluster, String key) {
        int old = cluster.waitForLeader(cluster.bounds().failover(), cluster.ids());
        Set<Integer> majority = cluster.others(old);
        Injected isolation = cluster.network().isolate(old);
        Duration brief = Duration.ofSeconds(1);
        Burst.of(UNCONFIRMED, i -> cluster.node(old).client().within(brief).set(key + "-" + i, "stale"));
        int elected = cluster.waitForLeader(cluster.bounds().failover(), majority);
        c.requireWithin(
                cluster.bounds().failover(),
                "majority.acks",
                () -> cluster.clientAmong(majority).set(key, "confirmed").said(),
                is(ACKED));
        cluster.network().cutBetween(old, elected);
        isolation.undo(); // the former leader reaches the follower already when that loses its leader
        cluster.pass(brief);
        cluster.kill(elected);
        cluster.waitForWrite(cluster.bounds().quorumBack());
        for (int node : cluster.living())
            c.check("confirmed.is-there", cluster.clientFrom(node).get(key).said(), is(value("confirmed")));
        cluster.network().release();
        cluster.restart(elected);
        cluster.waitForReady(cluster.ids());
    }
}
