///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A message comes again, marked, when its consumer gives it back, leaves, dies or falls silent.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueRedelivery
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS faults
//CLAUSES 6 given-back.comes-again 7 *.comes-again 8 *.is-marked
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import driver.QueueServer.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import kit.Case;
import systems.queue.QueueClient;
import systems.queue.QueueClient.Message;
import systems.queue.Queues;

class QueueRedelivery {
    static void main(String[] args) {
        Case.run(args, QueueRedelivery::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c);
        c.step("a consumer gives its message back", () -> again(c, queues, "given-back", QueueClient::giveBack));
        c.step("a consumer closes its connection", () -> again(c, queues, "closed", QueueClient::close));
        c.step("a consumer dies", () -> again(c, queues, "died", QueueClient::cut));
        queues.step(Feature.HEARTBEATS, "one falls silent", () -> again(c, queues, "silent", QueueClient::silence));
    }

    private static void again(Case c, Queues queues, String how, Consumer<QueueClient> fate) {
        String queue = queues.declare(how);
        QueueClient first = queues.client(), second = queues.client();
        String body = second.send(queue, "job");
        List<Message> deliveries = new ArrayList<>(first.receive(queue).stream().toList());
        c.witness("deliveries to the first consumer", deliveries, hasSize(1));
        fate.accept(first);
        deliveries.addAll(second.take(queue, 1));
        c.check(how + ".comes-again", deliveries.stream().map(Message::body).toList(), is(List.of(body, body)));
        List<Boolean> marks = deliveries.stream().map(Message::redelivered).toList();
        queues.step(
                Feature.MARKS_REDELIVERY,
                "only the second delivery is marked",
                () -> c.check(
                        how + ".is-marked", marks, is(List.of(false, true).subList(0, Math.min(2, marks.size())))));
    }
}
