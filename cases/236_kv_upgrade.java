///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under load, one node after the other becomes the next release, and then the old one again: nothing acknowledged is lost, and no pause is longer than after a crash.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvUpgrade
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS upgrade faults
//CLAUSES 39
//TIMEOUT 420
//MEMORY_MIB 900

import static kit.Processors.stretchedAtMost;
import static org.hamcrest.Matchers.*;

import java.time.Duration;
import java.util.function.Consumer;
import kit.Case;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.KvCluster;
import systems.kv.KvNode;
import systems.kv.Load;

class KvUpgrade {
    static void main(String[] args) {
        Case.run(args, KvUpgrade::check);
    }

    private static final int MORE = 40;
    private final Case c;
    private final KvCluster cluster;

    private KvUpgrade(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        try (var cluster = KeyValue.cluster(c).nodes(3).orOneNode().upgradable().start()) {
            var run = new KvUpgrade(c, cluster);
            c.step("each node becomes the next release", () -> run.roll("upgrade", KvNode::upgrade));
            c.step("each becomes the old one again", () -> run.roll("rollback", KvNode::downgrade));
        }
    }

    private void roll(String way, Consumer<KvNode> change) {
        String before = cluster.key("before the " + way);
        c.require(way + ".acked", cluster.client().set(before, "kept").said(), is(Answer.ACKED));
        Load load = cluster.load(3, 1);
        for (KvNode node : cluster.nodes()) {
            cluster.waitForAcks(cluster.bounds().failover(), load, MORE);
            change.accept(node);
            cluster.waitForCaughtUp(cluster.bounds().caughtUp(), node.id());
            c.check(way + ".each-node-reads-what-was-written", node.held(before).said(), is(Answer.value("kept")));
        }
        cluster.waitForAcks(cluster.bounds().failover(), load, MORE);
        load.stop();
        Duration pause = cluster.hasPeers()
                ? cluster.bounds().failover()
                : cluster.bounds().quorumBack();
        c.check(
                way + ".longest-pause-ms",
                load.longestGap().toMillis(),
                lessThanOrEqualTo(stretchedAtMost(pause).toMillis()));
    }
}
