///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The leader is cut off by silence, not by refusal: connections stay open and nothing passes. The outcome is the same, and every call ends in time.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN BlackHole
//DEPS ../lib/Casebook.java
//SYSTEM kafka
//TAGS partition links faults
//CLAUSES 6 silence.minority-not-acked 7 cluster.step-down-in-time 8 silence.all-acked 9 healed.replica-holds-what-was-acked 15 healed.old-leader-follows
//CLAUSES 20 healed.replica-lacks-what-was-refused 29 silence.ends-in-time-s
//TIMEOUT 360
//MEMORY_MIB 1250

import static org.hamcrest.Matchers.*;

import fault.CutMode;
import history.Append;
import java.util.Set;
import kit.Case;
import systems.ReplicatedLog;
import systems.log.Capability;
import systems.log.Acknowledged;
import systems.log.LogCluster;
import systems.log.Side;
import systems.log.Topic;

class BlackHole {
    static void main(String[] args) { Case.run(args, BlackHole::check); }

    private final Case c;
    private final LogCluster cluster;
    private final int old;
    private final Set<Integer> majority;
    private final Topic topic;
    private final Acknowledged acked;
    private Append refused;

    BlackHole(Case c, LogCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        old = cluster.waitForConsensus(cluster.bounds().election());
        majority = cluster.others(old);
        topic = cluster.createTopicLedBy(old);
        acked = new Acknowledged(c, cluster, topic);
    }

    static void check(Case c) {
        try (var cluster = ReplicatedLog.cluster(c).nodes(3).links().needing(Capability.PER_NODE_READ).start()) {
            var run = new BlackHole(c, cluster);
            c.step("records are acknowledged", () -> run.acked.write("whole", cluster.producer(), 20));
            c.step("nothing passes to or from the leader, which acknowledges nothing and stops claiming", run::silence);
            c.step("the majority elects another one, and acknowledges", run::majorityWrites);
            c.step("the links are back, and one log is everywhere", run::heal);
        }
    }

    void silence() {
        cluster.network().isolate(CutMode.BLACKHOLE, old);
        try (var minority = cluster.side(old)) {
            long from = System.nanoTime();
            refused = minority.plainProducer().send(topic, c.bytes(50));
            c.check("silence.minority-not-acked", refused.acked(), is(false));
            c.check("silence.ends-in-time-s", (System.nanoTime() - from) / 1_000_000_000, lessThanOrEqualTo(Side.PATIENCE.plusSeconds(5).toSeconds()));
        }
        cluster.waitForNoLeader(cluster.bounds().stepDown(), Set.of(old));
    }

    /** For an idempotent producer, brokers go on asking the silent leader for half a minute. */
    void majorityWrites() { acked.writeAmong("silence", majority, Side::plainProducer, 20); }

    void heal() { acked.healedWithout(refused, majority, 20); }
}
