///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn faults and operations, one order explains all that clients put, get and delete.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN S3Hunt
//DEPS ../lib/Casebook.java
//SYSTEM s3
//TAGS hunt faults random
//GATE include-random
//CLAUSES 41 history.is-linearizable 136 history.is-linearizable
//TIMEOUT 900
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 400

import hunt.Hunt;
import kit.Case;
import systems.s3.JudgedBucket;

class S3Hunt {
    static void main(String[] args) {
        Case.run(args, S3Hunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, setup -> JudgedBucket.huntTarget(c, setup));
    }
}
