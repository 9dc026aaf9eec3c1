///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn faults, workloads and settings, a lock never has two holders, and its fencing tokens grow.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockHunt
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS hunt faults random
//GATE include-random
//CLAUSES 1 history.one-holder 3 history.tokens-grow 18 history.permits-suffice 20 history.ids-differ 11 cluster.serves-in-time
//TIMEOUT 900
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 700

import hunt.Hunt;
import kit.Case;
import systems.coordination.Coordination;

class LockHunt {
    static void main(String[] args) {
        Case.run(args, LockHunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, setup -> Coordination.huntTarget(c, setup));
    }
}
