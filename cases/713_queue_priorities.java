///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Urgent messages overtake those that wait, and each priority keeps its order, also after a restart.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueuePriorities
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS faults
//CLAUSES 16
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import driver.QueueServer.Feature;
import java.util.List;
import kit.Case;
import kit.Together;
import systems.own.DrivenNode;
import systems.queue.QueueClient;
import systems.queue.Queues;

class QueuePriorities {
    static void main(String[] args) {
        Case.run(args, QueuePriorities::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c, Feature.PRIORITIES);
        c.step("3 urgent messages follow 20 others", () -> overtake(c, queues, "running", () -> {}));
        c.step(
                "the same, and all nodes restart before a consumer comes",
                () -> overtake(c, queues, "restarted", () -> {
                    Together.each(queues.nodes(), DrivenNode::stop);
                    queues.restart();
                }));
    }

    private static void overtake(Case c, Queues queues, String when, Runnable meanwhile) {
        String queue = queues.declare(when);
        QueueClient producer = queues.client();
        List<String> usual = producer.send(queue, 20), urgent = List.of("urgent-1", "urgent-2", "urgent-3");
        urgent.forEach(body -> producer.sendUrgent(queue, body));
        meanwhile.run();
        List<String> got = queues.patiently(consumer -> consumer.bodies(queue, usual.size() + urgent.size()));
        c.check(
                when + ".urgent-overtake",
                got.stream().limit(10).filter(urgent::contains).toList(),
                is(urgent));
        c.check(
                when + ".others-keep-their-order",
                got.stream().filter(usual::contains).toList(),
                is(usual));
    }
}
