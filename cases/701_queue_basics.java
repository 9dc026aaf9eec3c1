///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Messages come unchanged, in order and from their own queue, and not again once they are acknowledged.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueBasics
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS quick
//CLAUSES 2 bodies.* queues.* 3 acked.* 4 order.*
//TIMEOUT 420
//MEMORY_MIB 700

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import driver.QueueServer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import kit.Case;
import systems.queue.QueueClient;
import systems.queue.Queues;

class QueueBasics {
    static void main(String[] args) {
        Case.run(args, QueueBasics::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c);
        String orders = queues.declare("orders"), other = queues.declare("orders-2");
        QueueClient producer = queues.client(), consumer = queues.client();
        c.step("120 messages go to one queue, and 5 to another", () -> {
            List<String> many = producer.send(orders, 120), few = producer.send(other, 5);
            c.check("order.is-kept", consumer.bodies(orders, many.size()), contains(many.toArray()));
            c.check("queues.stay-apart", consumer.bodies(other, few.size()), is(few));
        });
        c.step("bodies of any bytes, from none to 512 KiB", () -> {
            List<String> sent = Stream.of(0, 1, 255, 4096, 65_537, 512 << 10)
                    .map(size -> producer.send(other, new String(c.bytes(size), ISO_8859_1)))
                    .toList();
            c.check("bodies.are-unchanged", summed(consumer.bodies(other, sent.size())), is(summed(sent)));
        });
        c.step("the consumer leaves, and the next one waits for longer than a message may be held", () -> {
            producer.send(orders, 6);
            consumer.take(orders, 6);
            consumer.close();
            var again = queues.client().receive(orders, QueueServer.HOLD.plusSeconds(1));
            c.check("acked.stays-away", again, is(Optional.empty()));
        });
    }

    private static List<String> summed(List<String> bodies) {
        return bodies.stream()
                .map(body -> "%d bytes, hash %08x".formatted(body.length(), body.hashCode()))
                .toList();
    }
}
