///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn faults, workloads and settings, no confirmed message is lost, invented, repeated or overtaken.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN QueueHunt
//DEPS ../lib/Casebook.java
//SYSTEM queue
//TAGS hunt faults random
//GATE include-random
//CLAUSES 1 history.none-lost 2 history.none-invented 3 history.none-repeated 4 history.in-order 9 cluster.serves-in-time 11 history.none-lost
//TIMEOUT 900
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 700

import hunt.Hunt;
import kit.Case;
import systems.queue.Queues;

class QueueHunt {
    static void main(String[] args) {
        Case.run(args, QueueHunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, setup -> Queues.huntTarget(c, setup));
    }
}
