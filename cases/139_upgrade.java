///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under load, one node after the other becomes the next release, and then the old one again: every acknowledged record is there, once and in order, on every node.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN LogUpgrade
//DEPS ../lib/Casebook.java
//SYSTEM log
//TAGS upgrade faults
//CLAUSES 33
//TIMEOUT 600
//LONG each of three nodes changes its release, and changes it back
//MEMORY_MIB 1250

import static org.hamcrest.Matchers.*;

import history.Append;
import history.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kit.Case;
import systems.ReplicatedLog;
import systems.log.Load;
import systems.log.LogCluster;
import systems.log.LogNode;
import systems.log.Topic;

class LogUpgrade {
    static void main(String[] args) {
        Case.run(args, LogUpgrade::check);
    }

    private static final int A_SECOND = 50;
    private static final int MORE = 50;
    private final Case c;
    private final LogCluster cluster;
    private final Topic kept;
    private final List<Append> sent = new ArrayList<>();

    private LogUpgrade(Case c, LogCluster cluster) {
        this.c = c;
        this.cluster = cluster;
        kept = cluster.createTopic();
    }

    static void check(Case c) {
        try (var cluster =
                ReplicatedLog.cluster(c).nodes(3).orOneNode().upgradable().start()) {
            var run = new LogUpgrade(c, cluster);
            c.step("each node becomes the next release", () -> run.roll("upgrade", LogNode::upgrade));
            c.step("each becomes the old one again", () -> run.roll("rollback", LogNode::downgrade));
        }
    }

    private void roll(String way, Consumer<LogNode> change) {
        sent.addAll(cluster.producer().write(kept, MORE));
        Topic busy = cluster.createTopic();
        Load load = cluster.load(busy, A_SECOND);
        for (LogNode node : cluster.nodes()) {
            cluster.waitForAcks(cluster.bounds().healInSync(), load, MORE);
            change.accept(node);
            cluster.waitForInSync(cluster.bounds().restartInSync(), kept, cluster.ids());
            cluster.waitForInSync(cluster.bounds().restartInSync(), busy, cluster.ids());
            c.check(
                    way + ".holds-what-was-written",
                    node.replica(kept).stream().map(Entry::id).toList(),
                    is(sent.stream().map(Append::id).toList()));
        }
        cluster.waitForAcks(cluster.bounds().healInSync(), load, MORE);
        load.stop();
    }
}
