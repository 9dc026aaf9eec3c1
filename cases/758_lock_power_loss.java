///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION All nodes lose power while clients work, twice: a lock keeps its one holder.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockPowerLoss
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS durability faults power
//CLAUSES 1 history.one-holder 3 history.tokens-grow 18 history.permits-suffice 20 history.ids-differ 11 cluster.serves-in-time 8 held.stays-held 2 free.is-granted
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import driver.CoordinationServer.Feature;
import java.util.List;
import kit.Case;
import systems.coordination.Coordination;
import systems.own.DrivenCluster.Need;
import systems.own.DrivenNode;

class LockPowerLoss {
    static void main(String[] args) {
        Case.run(args, LockPowerLoss::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c, Feature.SYNCS, Need.LOSSY_DISKS);
        c.require("free.is-granted", cluster.lastingClient().tryLock("kept"), is(true));
        cluster.work();
        for (String when : List.of("for the first time", "again"))
            c.step("all nodes lose power " + when, () -> {
                cluster.nodes().reversed().forEach(DrivenNode::losePower); // node 1 last: others may share its disk
                cluster.restart();
                cluster.carriesOn();
                c.check("held.stays-held", cluster.isHeld("kept"), is(true));
            });
        cluster.judge();
    }
}
