///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Clients that come and go, and their messages, leave no open file, thread, memory or temporary file behind.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueLeaks
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS leaks
//CLAUSES 20 equal-work.*
//TIMEOUT 420
//MEMORY_MIB 700

import kit.Case;
import systems.queue.QueueClient;
import systems.queue.Queues;

class QueueLeaks {
    static void main(String[] args) {
        Case.run(args, QueueLeaks::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c);
        String orders = queues.declare("orders");
        c.step(
                "again and again a new client sends, gives back and acknowledges",
                () -> queues.judgeLeaks(() -> {
                    try (QueueClient client = queues.client()) {
                        client.send(orders, 1);
                        client.receive(orders).ifPresent(first -> client.giveBack());
                        client.receive(orders).ifPresent(again -> client.ack());
                    }
                }));
    }
}
