///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn faults, workloads and settings, each acknowledged record stays in its place, and replicas agree.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LogHunt
//DEPS ../lib/Casebook.java
//SYSTEM log
//TAGS hunt faults random
//GATE include-random
//CLAUSES 1 cluster.one-claimant-per-term 9 10 11 12 13 25 group.* 27 cluster.acks-in-time
//CLAUSES 34 committed.* rolled-back.* 35 seen.* 36 settled.* 37 workers.* 38 zombie.* 43 offsets.*
//TIMEOUT 900
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 1400

import hunt.Hunt;
import kit.Case;
import systems.ReplicatedLog;

class LogHunt {
    static void main(String[] args) {
        Case.run(args, LogHunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, setup -> ReplicatedLog.huntTarget(c, setup));
    }
}
