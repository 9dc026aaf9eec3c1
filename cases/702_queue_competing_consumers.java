///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Many producers and consumers share a queue: each message goes to one consumer at a time, and none is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueCompetingConsumers
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS quick
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 5 history.one-consumer-each
//TIMEOUT 420
//MEMORY_MIB 700

import static systems.own.Call.noneAgainst;

import kit.Case;
import systems.queue.Queues;

class QueueCompetingConsumers {
    static void main(String[] args) {
        Case.run(args, QueueCompetingConsumers::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c);
        c.step("six producers and six consumers work at all nodes", () -> {
            queues.work();
            queues.work("bursts", 3, producer -> !producer.send(Queues.JOBS, 2).isEmpty());
            queues.work(
                    "more consumers",
                    3,
                    consumer -> !consumer.take(Queues.JOBS, 0).isEmpty());
            queues.pass(queues.seconds(3));
        });
        queues.judge();
        c.check("history.one-consumer-each", queues.shared(), noneAgainst("one consumer at a time for each message"));
    }
}
