///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION All nodes lose power while clients work, twice: no confirmed message is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueuePowerLoss
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS durability faults power
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time 11 history.none-lost
//TIMEOUT 420
//MEMORY_MIB 700

import driver.QueueServer.Feature;
import java.util.List;
import kit.Case;
import systems.own.DrivenCluster.Need;
import systems.own.DrivenNode;
import systems.queue.Queues;

class QueuePowerLoss {
    static void main(String[] args) {
        Case.run(args, QueuePowerLoss::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c, Feature.SYNCS, Need.LOSSY_DISKS);
        queues.work();
        for (String when : List.of("for the first time", "again"))
            c.step("all nodes lose power " + when, () -> {
                queues.nodes().reversed().forEach(DrivenNode::losePower); // node 1 last: others may share its disk
                queues.restart();
                queues.carriesOn();
            });
        queues.judge();
    }
}
