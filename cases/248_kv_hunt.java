///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn faults, operations and settings, every answer is linearizable, each write applies once, and replicas agree.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvHunt
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS hunt faults random
//CLAUSES 4 history.* 7 cluster.answers-in-time 9 replicas.agree 23 k23.* 42 lease.lasts-its-time lease.renewal-extends-it 43 restored.has-the-data 46 revision.* 47 range.* 48 transaction.* 49 watch.is-ordered watch.is-unique 50 watch.is-complete watch.matches-writes 51 watch.is-atomic 52 watch.is-resumable 53 watch.progress-is-true 54 lease.keys-*
//TIMEOUT 900
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 1300

import hunt.Hunt;
import kit.Case;
import systems.KeyValue;

class KvHunt {
    static void main(String[] args) {
        Case.run(args, KvHunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, setup -> KeyValue.huntTarget(c, setup));
    }
}
