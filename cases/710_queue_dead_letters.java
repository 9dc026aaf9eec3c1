///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A message that is given back too often becomes a dead letter, once, with its reason and in order, also after a crash.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueDeadLetters
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS faults
//CLAUSES 13
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.is;

import driver.QueueServer.Feature;
import driver.QueueServer.Reason;
import driver.QueueServer.Settings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kit.Case;
import kit.Together;
import systems.own.DrivenNode;
import systems.queue.QueueClient;
import systems.queue.QueueClient.Message;
import systems.queue.Queues;

class QueueDeadLetters {
    static void main(String[] args) {
        Case.run(args, QueueDeadLetters::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c, Feature.DEAD_LETTERS);
        String dead = queues.declare("dead");
        String jobs = queues.declare("jobs", new Settings(0, 0, 3, dead));
        c.step("four messages fail at each delivery", () -> poison(c, queues.client(), jobs, dead));
        c.step("four more do after all nodes were killed", () -> {
            queues.pass(queues.seconds(1)); // acknowledgements need not be confirmed, so they get time to arrive
            Together.each(queues.nodes(), DrivenNode::kill);
            queues.restart();
            for (String queue : List.of(jobs, dead)) queues.patiently(client -> client.take(queue, 0));
            poison(c, queues.client(), jobs, dead);
        });
    }

    private static void poison(Case c, QueueClient client, String jobs, String dead) {
        List<String> sent = client.send(jobs, 4), delivered = new ArrayList<>();
        while (delivered.size() < 3 * sent.size()) {
            Optional<Message> got = client.receive(jobs);
            if (got.isEmpty()) break;
            delivered.add(got.get().body());
            client.giveBack();
        }
        delivered.addAll(client.bodies(jobs, 0));
        List<Integer> counts = sent.stream()
                .map(body -> Collections.frequency(delivered, body))
                .toList();
        c.check("poison.is-delivered-three-times", counts, is(List.of(3, 3, 3, 3)));
        List<String> byDeath = sent.stream()
                .sorted(Comparator.comparingInt(delivered::lastIndexOf))
                .toList();
        List<Message> letters = client.take(dead, sent.size());
        c.check("dead.come-once-in-order", letters.stream().map(Message::body).toList(), is(byDeath));
        List<Reason> reasons = letters.stream().map(Message::reason).toList();
        c.check("dead.tell-the-reason", reasons, everyItem(is(Reason.TOO_MANY_DELIVERIES)));
    }
}
