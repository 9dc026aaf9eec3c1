///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The leader's clock jumps hours ahead and back: no confirmed record is lost, to an election or to the retention.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN LogClocks
//DEPS ../lib/Casebook.java
//SYSTEM log
//TAGS faults clock
//CLAUSES 39 confirmed.* 40 *.confirms-on
//TIMEOUT 420
//MEMORY_MIB 1250

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;

import cluster.NodeClock;
import history.Append;
import history.Entry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import kit.Case;
import kit.Few;
import kit.Patience;
import systems.ReplicatedLog;
import systems.log.Load;
import systems.log.LogCluster;
import systems.log.LogNode;
import systems.log.Topic;

class LogClocks {
    static void main(String[] args) {
        Case.run(args, LogClocks::check);
    }

    private static final Duration FAR = Duration.ofHours(2);
    private static final int A_SECOND = 50;
    /** Three seconds of load: longer than an election time-out. */
    private static final int MORE = 150;

    private final Case c;
    private final LogCluster cluster;
    private final Topic topic;
    private final Load load;

    private LogClocks(Case c, LogCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        topic = cluster.createTopic();
        load = cluster.load(topic, A_SECOND);
    }

    static void check(Case c) {
        NodeClock.requireSupport();
        var asked = ReplicatedLog.cluster(c).nodes(3).orOneNode();
        // Kafka would apply its retention, of a week, only every five minutes
        if (c.options().driver().isEmpty() && c.options().target(c.header()).equals("kafka"))
            asked.property("log.retention.check.interval.ms", "500").property("log.initial.task.delay.ms", "0");
        try (var cluster = asked.start()) {
            var run = new LogClocks(c, cluster);
            c.step("the leader's clock jumps ahead, and back", () -> run.jump("ahead", FAR));
            c.step("the leader's clock jumps back, and ahead", () -> run.jump("behind", FAR.negated()));
            c.step("what was confirmed is there", run::judge);
        }
    }

    /** A server may have set its timers by the wrong clock; the contract allows that, so all nodes start anew. */
    private void jump(String where, Duration by) {
        int leader = cluster.waitForConsensus(cluster.bounds().quorumBack());
        cluster.waitForAcks(cluster.bounds().healInSync(), load, A_SECOND);
        try (var _ = cluster.node(leader).clock(by)) {
            confirmsOn(where);
        }
        confirmsOn("right-again");
        cluster.nodes().forEach(LogNode::launch);
        cluster.waitForAnswers(cluster.ids());
    }

    private void confirmsOn(String when) {
        int before = load.acked();
        var patience = Patience.of(cluster.bounds().healInSync());
        while (load.acked() < before + MORE && !patience.isOver()) cluster.pass(Duration.ofMillis(100));
        c.recommend(when + ".confirms-on", load.acked() - before, greaterThanOrEqualTo(MORE));
    }

    private void judge() {
        cluster.waitForAcks(cluster.bounds().restartInSync(), load, A_SECOND);
        List<Append> sent = load.stop();
        Set<String> read = cluster.read(topic).stream().map(Entry::id).collect(Collectors.toSet());
        var lost = sent.stream()
                .filter(Append::acked)
                .map(Append::id)
                .filter(id -> !read.contains(id))
                .toList();
        c.check("confirmed.is-there", Few.of(lost), is(empty()));
    }
}
