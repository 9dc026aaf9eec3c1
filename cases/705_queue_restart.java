///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION All nodes are killed, stopped, and killed again while clients work: no confirmed message is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueRestart
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS durability faults
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time
//TIMEOUT 420
//MEMORY_MIB 700

import java.util.function.Consumer;
import kit.Case;
import kit.Together;
import systems.own.DrivenNode;
import systems.queue.Queues;

class QueueRestart {
    static void main(String[] args) {
        Case.run(args, QueueRestart::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c);
        queues.work();
        c.step("all nodes are killed", () -> outage(queues, DrivenNode::kill));
        c.step("all nodes are stopped in good order", () -> outage(queues, DrivenNode::stop));
        c.step("all nodes are killed after these recoveries", () -> outage(queues, DrivenNode::kill));
        queues.judge();
    }

    private static void outage(Queues queues, Consumer<DrivenNode> end) {
        queues.patiently(producer -> producer.send(Queues.BACKLOG, 1));
        queues.client().receive(Queues.BACKLOG); // in the hands of a consumer when the nodes go
        Together.each(queues.nodes(), end);
        queues.restart();
        queues.carriesOn();
    }
}
