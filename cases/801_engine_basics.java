///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A storage library serves concurrent callers, and recovers after its process was killed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN EngineBasics
//DEPS ../lib/Casebook.java
//SYSTEM engine
//TAGS quick faults
//CLAUSES 1 recovery.keeps-synced-writes 7 recovery.opens 9 reads.* values.* 11 requests.*
//TIMEOUT 300
//MEMORY_MIB 400

import static driver.EmbeddedServer.Guarantee.CRASH_RECOVERY;

import kit.Case;
import systems.engine.EmbeddedStore;

class EngineBasics {
    static void main(String[] args) {
        Case.run(args, EngineBasics::check);
    }

    static void check(Case c) {
        var store = EmbeddedStore.start(c);
        c.step(
                "write, read and maintain across a crash",
                () -> store.underLoad(() -> {
                    store.awaitWrites(200);
                    if (store.claims(CRASH_RECOVERY)) store.node(1).restart();
                    store.awaitWrites(200);
                }));
    }
}
