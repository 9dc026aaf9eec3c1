///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A message expires after its time to live and not before, also while the server is down.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueTimeToLive
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS faults
//CLAUSES 14
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.is;

import driver.QueueServer.Feature;
import driver.QueueServer.Reason;
import driver.QueueServer.Settings;
import java.time.Duration;
import java.util.List;
import kit.Case;
import kit.Processors;
import kit.Together;
import systems.own.DrivenNode;
import systems.queue.QueueClient;
import systems.queue.QueueClient.Message;
import systems.queue.Queues;

class QueueTimeToLive {
    static void main(String[] args) {
        Case.run(args, QueueTimeToLive::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c, Feature.TIME_TO_LIVE);
        String dead = queues.has(Feature.DEAD_LETTERS) ? queues.declare("dead") : "";
        String brief = queues.declare("brief", new Settings(0, 2000, 0, dead));
        String lasting =
                queues.declare("lasting", new Settings(0, Duration.ofHours(1).toMillis(), 0, dead));
        QueueClient client = queues.client();
        List<String> kept = client.send(lasting, 5), expired = client.send(brief, 5);
        c.step("messages that live for 2 s get older than that", () -> {
            queues.pass(Processors.stretched(queues.seconds(2)).plusSeconds(2));
            c.check("expired.is-not-delivered", client.bodies(brief, 0), is(empty()));
        });
        queues.step(Feature.DEAD_LETTERS, "they are dead letters now", () -> {
            List<Message> letters = client.take(dead, expired.size());
            c.check(
                    "dead.come-once-in-order",
                    letters.stream().map(Message::body).toList(),
                    is(expired));
            List<Reason> reasons = letters.stream().map(Message::reason).toList();
            c.check("dead.tell-the-reason", reasons, everyItem(is(Reason.EXPIRED)));
        });
        c.step("more expire while all nodes are down", () -> {
            client.send(brief, 5);
            Together.each(queues.nodes(), DrivenNode::stop);
            queues.pass(Duration.ofSeconds(2));
            queues.restart();
            c.check("young.is-delivered", queues.patiently(next -> next.bodies(lasting, kept.size())), is(kept));
            c.check("restart.revives-none", queues.patiently(next -> next.bodies(brief, 0)), is(empty()));
        });
    }
}
