///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Clients work under a random schedule of process, network and disk faults: a lock never has two holders.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockRandomFaults
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS durability faults random
//CLAUSES 1 history.one-holder 3 history.tokens-grow 18 history.permits-suffice 20 history.ids-differ 11 cluster.serves-in-time
//TIMEOUT 1800
//MEMORY_MIB 700

import kit.Case;
import nemesis.Nemesis;
import systems.coordination.Coordination;
import systems.own.DrivenCluster.Need;

class LockRandomFaults {
    static void main(String[] args) {
        Case.run(args, LockRandomFaults::check);
    }

    static void check(Case c) {
        Nemesis.of(c).each(run -> {
            var cluster = Coordination.start(c, Need.AVAILABLE_FAULTS);
            cluster.work();
            run.applyTo(cluster);
            cluster.carriesOn();
            cluster.judge();
        });
    }
}
