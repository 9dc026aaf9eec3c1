///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Each node in turn is cut off from the others while its clients still ask it: no confirmed message is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueuePartition
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS faults links
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time 10 cluster.fails-over-in-time
//TIMEOUT 420
//MEMORY_MIB 700

import fault.CutMode;
import kit.Case;
import systems.own.DrivenCluster.Need;
import systems.queue.Queues;

class QueuePartition {
    static void main(String[] args) {
        Case.run(args, QueuePartition::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c, Need.LINKS);
        queues.work();
        for (var node : queues.nodes())
            c.step(node + " is cut off, and joins again", () -> {
                CutMode mode = c.random().nextBoolean() ? CutMode.BLACKHOLE : CutMode.REFUSE;
                try (var _ = queues.network().isolate(mode, node.id())) {
                    queues.carriesOnWithout(node);
                }
                queues.carriesOn();
            });
        queues.judge();
    }
}
