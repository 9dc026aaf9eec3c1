///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Each node in turn is cut off from the others while its clients still ask it: a lock keeps its one holder.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockPartition
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults links
//CLAUSES 1 history.one-holder 3 history.tokens-grow 18 history.permits-suffice 20 history.ids-differ 11 cluster.serves-in-time 12 cluster.fails-over-in-time 7 held.stays-held 2 free.is-granted
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import fault.CutMode;
import kit.Case;
import systems.coordination.Coordination;
import systems.own.DrivenCluster.Need;

class LockPartition {
    static void main(String[] args) {
        Case.run(args, LockPartition::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c, Need.LINKS);
        c.require("free.is-granted", cluster.lastingClient().tryLock("kept"), is(true));
        cluster.work();
        for (var node : cluster.nodes())
            c.step(node + " is cut off, and joins again", () -> {
                CutMode mode = c.random().nextBoolean() ? CutMode.BLACKHOLE : CutMode.REFUSE;
                try (var _ = cluster.network().isolate(mode, node.id())) {
                    cluster.carriesOnWithout(node);
                }
                cluster.carriesOn();
                c.check("held.stays-held", cluster.isHeld("kept"), is(true));
            });
        cluster.judge();
    }
}
