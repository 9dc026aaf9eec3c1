///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Each node in turn is killed while clients work: no confirmed message is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueFailover
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS faults
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time 10 cluster.fails-over-in-time
//TIMEOUT 420
//MEMORY_MIB 700

import kit.Case;
import systems.queue.Queues;

class QueueFailover {
    static void main(String[] args) {
        Case.run(args, QueueFailover::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c);
        queues.work();
        for (var node : queues.nodes())
            c.step(node + " is killed, and comes back", () -> {
                node.kill();
                queues.carriesOnWithout(node);
                queues.restart();
                queues.carriesOn();
            });
        queues.judge();
    }
}
