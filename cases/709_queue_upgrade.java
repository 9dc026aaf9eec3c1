///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION One node after the other becomes the next release while clients work: no confirmed message is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueUpgrade
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS upgrade
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time 12 history.none-lost
//TIMEOUT 420
//MEMORY_MIB 700

import kit.Case;
import systems.own.DrivenCluster.Need;
import systems.queue.Queues;

class QueueUpgrade {
    static void main(String[] args) {
        Case.run(args, QueueUpgrade::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c, Need.TWO_RELEASES);
        queues.work();
        for (var node : queues.nodes())
            c.step(node + " is upgraded", () -> {
                node.upgrade();
                queues.carriesOn();
            });
        queues.judge();
    }
}
