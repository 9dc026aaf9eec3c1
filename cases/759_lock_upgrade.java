///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION One node after the other becomes the next release while clients work: a lock keeps its one holder.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockUpgrade
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS upgrade
//CLAUSES 1 history.one-holder 3 history.tokens-grow 18 history.permits-suffice 20 history.ids-differ 11 cluster.serves-in-time 9 held.stays-held 2 free.is-granted
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import kit.Case;
import systems.coordination.Coordination;
import systems.own.DrivenCluster.Need;

class LockUpgrade {
    static void main(String[] args) {
        Case.run(args, LockUpgrade::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c, Need.TWO_RELEASES);
        c.require("free.is-granted", cluster.lastingClient().tryLock("kept"), is(true));
        cluster.work();
        for (var node : cluster.nodes())
            c.step(node + " is upgraded", () -> {
                node.upgrade();
                cluster.carriesOn();
                c.check("held.stays-held", cluster.isHeld("kept"), is(true));
            });
        cluster.judge();
    }
}
