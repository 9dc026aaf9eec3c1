///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A follower loses power, then the leader, then all nodes at once: every acknowledged record is there, once and in order, on every node. The last only where records are fsynced.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN LogPowerLoss
//DEPS ../lib/Casebook.java
//SYSTEM log
//TAGS durability faults power
//CLAUSES 10 *.every-record-once-in-order 27 *.all-acked 31 32 as-it-comes.*
//TIMEOUT 600
//LONG four losses of power, in two clusters on disks that forget
//MEMORY_MIB 1500

import static org.hamcrest.Matchers.*;

import history.Append;
import history.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kit.Case;
import systems.ReplicatedLog;
import systems.log.LogCluster;
import systems.log.LogNode;
import systems.log.Topic;

class LogPowerLoss {
    static void main(String[] args) {
        Case.run(args, LogPowerLoss::check);
    }

    private static final int RECORDS = 100;
    private final Case c;
    private final LogCluster cluster;
    private final Topic topic;
    private final List<Append> sent = new ArrayList<>();

    private LogPowerLoss(Case c, LogCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        topic = cluster.createTopic();
    }

    static void check(Case c) {
        try (var cluster = ReplicatedLog.cluster(c)
                .orOneNode()
                .onLossyDisks()
                .property("log.flush.interval.messages", "1")
                .start()) {
            var run = new LogPowerLoss(c, cluster);
            cluster.stepWithPeers(
                    "a follower loses power",
                    () -> run.lose(
                            "follower",
                            Set.of(cluster.others(cluster.partitionLeader(run.topic))
                                    .iterator()
                                    .next())));
            cluster.stepWithPeers(
                    "the leader does", () -> run.lose("leader", Set.of(cluster.partitionLeader(run.topic))));
            c.step("all nodes do at once", () -> run.lose("all", cluster.ids()));
        }
        c.step(
                "all nodes do, as the server comes",
                () -> c.recommend("as-it-comes.keeps-all", c.rehearse(() -> asItComes(c)), is(empty())));
    }

    /** What its checks find is a matter of settings. */
    private static void asItComes(Case c) {
        try (var cluster = ReplicatedLog.cluster(c)
                .named("plain")
                .orOneNode()
                .onLossyDisks()
                .start()) {
            new LogPowerLoss(c, cluster).lose("plain", cluster.ids());
        }
    }

    private void lose(String who, Set<Integer> nodes) {
        List<Append> appends = cluster.producer().write(topic, RECORDS);
        c.check(who + ".all-acked", appends.stream().filter(a -> !a.acked()).toList(), is(empty()));
        sent.addAll(appends);
        cluster.losePower(nodes);
        cluster.restart(nodes.toArray(Integer[]::new));
        cluster.waitForConsensus(cluster.bounds().quorumBack());
        cluster.waitForInSync(cluster.bounds().restartInSync(), topic, cluster.ids());
        for (LogNode node : cluster.nodes())
            c.check(
                    who + ".every-record-once-in-order",
                    node.replica(topic).stream().map(Entry::id).toList(),
                    is(sent.stream().map(Append::id).toList()));
    }
}
