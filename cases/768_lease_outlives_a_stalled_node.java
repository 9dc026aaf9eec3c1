///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A node that stalled for longer than a lease does not revoke it when it resumes, if its client has renewed it at another node.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LeaseOutlivesAStalledNode
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults
//CLAUSES 2 free.is-granted 4 renewed.stays-held
//TIMEOUT 420
//LONG each node stalls for two leases
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import java.time.Duration;
import kit.Case;
import kit.Skipped;
import systems.coordination.Coordination;
import systems.own.DrivenNode;

class LeaseOutlivesAStalledNode {
    static void main(String[] args) {
        Case.run(args, LeaseOutlivesAStalledNode::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c);
        if (cluster.nodes().size() == 1) throw new Skipped(Skipped.NEEDS_PEERS);
        if (cluster.nodes().size() < 3) throw new Skipped("it needs three nodes, of which two serve while one stalls");
        cluster.work();
        for (var node : cluster.nodes()) c.step(node + " stalls", () -> stall(c, cluster, node));
    }

    static void stall(Case c, Coordination cluster, DrivenNode node) {
        int other = node.id() % cluster.nodes().size() + 1;
        String lock = "kept" + node.id();
        Duration lease = cluster.seconds(12);
        c.require("free.is-granted", cluster.clientAt(other, lease).tryLock(lock), is(true));
        try (var _ = node.pause()) {
            cluster.carriesOnWithout(node);
            // a new leader may extend each lease once, so only one that outlasts this time is being renewed
            cluster.pass(lease.multipliedBy(3).dividedBy(2));
            c.witness(
                    "the client renews its lease through the failover",
                    cluster.clientAt(other, lease).tryLock(lock),
                    is(false));
        }
        c.checkThroughout(cluster.seconds(2), "renewed.stays-held", () -> cluster.isHeld(lock), is(true));
    }
}
