///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Under drawn crashes, maintenance and settings, a storage library keeps each guarantee that it claims.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN EngineHunt
//DEPS ../lib/Casebook.java
//SYSTEM engine
//TAGS hunt faults random
//GATE include-random
//CLAUSES 1 recovery.keeps-synced-writes 2 recovery.loses-only-a-suffix 3 batches.* 4 deletes.* 5 scans.*
//CLAUSES 6 snapshots.* 7 recovery.opens 8 integrity.* 9 reads.* values.* 10 reopen.* 11 requests.* 12 backups.*
//TIMEOUT 900
//LONG --minutes sets the time of a hunt, and --runs that of a replay
//MEMORY_MIB 600

import hunt.Hunt;
import kit.Case;
import systems.engine.EmbeddedStore;

class EngineHunt {
    static void main(String[] args) {
        Case.run(args, EngineHunt::check);
    }

    static void check(Case c) {
        Hunt.run(c, EmbeddedStore.forHunt(c));
    }
}
