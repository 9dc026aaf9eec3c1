///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Sends and acknowledgements of a transaction take effect at its commit, and never when it is rolled back or its client dies.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueTransactions
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS transactions faults
//CLAUSES 17 open.* committed.* 18 died.* moved.*
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import driver.QueueServer.Feature;
import java.util.List;
import kit.Case;
import systems.queue.QueueClient;
import systems.queue.Queues;

class QueueTransactions {
    static void main(String[] args) {
        Case.run(args, QueueTransactions::check);
    }

    static void check(Case c) {
        var queues = Queues.start(c, Feature.TRANSACTIONS);
        String in = queues.declare("in"), out = queues.declare("out");
        QueueClient worker = queues.client(), other = queues.client();
        worker.begin();
        c.step("three sends are rolled back, and three are committed", () -> {
            worker.send(out, 3);
            worker.rollback();
            List<String> sent = worker.send(out, 3);
            c.check("open.shows-nothing", other.bodies(out, 0), is(empty()));
            worker.commit();
            c.check("committed.and-no-other-come", other.bodies(out, sent.size()), is(sent));
        });
        c.step("a worker moves a message, and dies before its commit", () -> {
            other.send(in, "job");
            c.witness("the worker's input", worker.bodies(in, 1), contains("job"));
            worker.send(out, "first result");
            worker.cut();
            c.check("died.sent-nothing", other.bodies(out, 0), is(empty()));
        });
        c.step("the next worker moves it, and commits", () -> {
            try (QueueClient next = queues.client()) {
                next.begin();
                c.check("died.acked-nothing", next.bodies(in, 1), contains("job"));
                next.send(out, "second result");
                next.commit();
            }
            c.check("moved.is-sent", other.bodies(out, 1), contains("second result"));
            c.check("moved.is-acked", other.bodies(in, 0), is(empty()));
        });
    }
}
