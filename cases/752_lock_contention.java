///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Many clients compete for a lock, permits and ids, and some die as holders: each thing has its one owner.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockContention
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS quick
//CLAUSES 1 history.one-holder 3 history.tokens-grow 18 history.permits-suffice 20 history.ids-differ 11 cluster.serves-in-time
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import kit.Case;
import systems.coordination.Coordination;
import systems.coordination.Participant;

class LockContention {
    static void main(String[] args) {
        Case.run(args, LockContention::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c);
        c.step("clients compete at all nodes", () -> {
            cluster.work();
            cluster.pass(cluster.seconds(3));
        });
        c.step("a client dies as the holder of the lock", () -> {
            Participant doomed = cluster.client();
            c.requireWithin(cluster.bound(), "cluster.serves-in-time", () -> doomed.tryLock("job"), is(true));
            doomed.cut();
            cluster.carriesOn();
        });
        cluster.judge();
    }
}
