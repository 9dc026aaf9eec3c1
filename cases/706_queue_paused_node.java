///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Each node in turn stands still while clients work, and goes on with its old beliefs: no confirmed message is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueuePausedNode
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS faults
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time 10 cluster.fails-over-in-time
//TIMEOUT 420
//MEMORY_MIB 700

import kit.Case;
import systems.queue.Queues;

class QueuePausedNode {
    static void main(String[] args) {
        Case.run(args, QueuePausedNode::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c);
        queues.work();
        for (var node : queues.nodes())
            c.step(node + " is paused, and goes on", () -> {
                try (var _ = node.pause()) {
                    queues.carriesOnWithout(node);
                }
                queues.carriesOn();
            });
        queues.judge();
    }
}
