///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Clients work under a random schedule of process, network and disk faults: no confirmed message is lost.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueRandomFaults
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS durability faults random
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time 11 history.none-lost
//TIMEOUT 1800
//MEMORY_MIB 700

import kit.Case;
import nemesis.Nemesis;
import systems.own.DrivenCluster.Need;
import systems.queue.Queues;

class QueueRandomFaults {
    static void main(String[] args) {
        Case.run(args, QueueRandomFaults::check);
    }

    static void check(Case c) {
        Nemesis.of(c).each(run -> {
            var cluster = Queues.start(c, Need.AVAILABLE_FAULTS);
            cluster.work();
            run.applyTo(cluster);
            cluster.carriesOn();
            cluster.judge();
        });
    }
}
