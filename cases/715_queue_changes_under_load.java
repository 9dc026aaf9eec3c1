///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Settings change and connections break while clients work: new settings hold, and no confirmed message is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueChangesUnderLoad
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS faults
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time 19 limit.*
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import driver.QueueServer.Feature;
import driver.QueueServer.Settings;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import kit.Case;
import systems.queue.QueueClient;
import systems.queue.Queues;

class QueueChangesUnderLoad {
    static void main(String[] args) {
        Case.run(args, QueueChangesUnderLoad::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c);
        queues.work();
        c.step("ten consumers die, each with a message in its hands", () -> {
            for (int i = 0; i < 10; i++) {
                QueueClient doomed = queues.client();
                doomed.receive(i % 2 == 0 ? Queues.JOBS : Queues.BACKLOG);
                doomed.cut();
            }
            queues.carriesOn();
        });
        queues.step(Feature.LIVE_SETTINGS, "the busy queues get limits that they never reach, and lose them", () -> {
            var generous = new Settings(1_000_000, Duration.ofDays(1).toMillis(), 1000, queues.declare("dead"));
            for (Settings settings : List.of(generous, Settings.NONE, generous, Settings.NONE)) {
                for (String queue : List.of(Queues.JOBS, Queues.BACKLOG)) queues.declare(queue, settings);
                queues.carriesOn();
            }
        });
        queues.judge();
        queues.step(Feature.LIVE_SETTINGS, "a queue in use gets a length limit, and loses it", () -> {
            String queue = queues.declare("limited");
            Supplier<String> offer = () -> offer(queues, queue);
            queues.client().send(queue, 5);
            queues.declare(queue, new Settings(5, 0, 0, ""));
            c.checkWithin(queues.seconds(10), "limit.takes-effect", offer, not(QueueClient.CONFIRMED));
            queues.declare(queue, Settings.NONE);
            c.checkWithin(queues.seconds(10), "limit.is-lifted", offer, is(QueueClient.CONFIRMED));
        });
    }

    /** Offers two messages by a new producer: a server may tell it that the queue is full only after its first. */
    private static String offer(Queues queues, String queue) {
        queues.pass(Duration.ofMillis(300));
        try (QueueClient producer = queues.client()) {
            return producer.attempt(() -> {
                        producer.offer(queue, producer + "-1");
                        return producer.offer(queue, producer + "-2");
                    })
                    .orElse("no answer");
        }
    }
}
