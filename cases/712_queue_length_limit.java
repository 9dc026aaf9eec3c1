///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A full queue refuses or blocks, as its driver says; it drops nothing, and takes messages again once there is room.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueLengthLimit
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS quick
//CLAUSES 15
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import driver.QueueServer.Feature;
import driver.QueueServer.Settings;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import systems.queue.QueueClient;
import systems.queue.Queues;

class QueueLengthLimit {
    static void main(String[] args) {
        Case.run(args, QueueLengthLimit::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c, Feature.LENGTH_LIMIT);
        int limit = 10;
        String small = queues.declare("small", new Settings(limit, 0, 0, ""));
        String blocked = "blocked", full = queues.has(Feature.BLOCKS_WHEN_FULL) ? blocked : QueueClient.REFUSED;
        QueueClient producer = queues.client(), consumer = queues.client();
        List<String> confirmed = new ArrayList<>();
        c.step("a producer sends until the queue is full", () -> {
            String answer = QueueClient.CONFIRMED;
            while (answer.equals(QueueClient.CONFIRMED) && confirmed.size() <= 2 * limit) {
                String body = "m" + confirmed.size();
                answer = producer.attempt(() -> producer.offer(small, body)).orElse(blocked + ": no answer");
                if (answer.equals(QueueClient.CONFIRMED)) confirmed.add(body);
            }
            c.require("full.is-told", answer, startsWith(full));
            c.check("full.not-before-the-limit", confirmed.size(), greaterThanOrEqualTo(limit));
        });
        c.step("a consumer empties it", () -> {
            List<String> got = new ArrayList<>(consumer.bodies(small, confirmed.size()));
            if (full.equals(blocked)) got.remove("m" + confirmed.size()); // the one that waited may get in now
            c.check("confirmed.and-no-other-come", got, is(confirmed));
            c.checkWithin(
                    queues.deliveryBound(),
                    "room.is-used-again",
                    () -> consumer.offer(small, "later"),
                    is(QueueClient.CONFIRMED));
        });
    }
}
