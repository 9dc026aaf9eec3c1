///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Each node in turn stands still while clients work, and goes on with its old beliefs: a lock keeps its one holder.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockPausedNode
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults
//CLAUSES 1 history.one-holder 3 history.tokens-grow 18 history.permits-suffice 20 history.ids-differ 11 cluster.serves-in-time 12 cluster.fails-over-in-time 7 held.stays-held 2 free.is-granted
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import kit.Case;
import systems.coordination.Coordination;

class LockPausedNode {
    static void main(String[] args) {
        Case.run(args, LockPausedNode::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c);
        c.require("free.is-granted", cluster.lastingClient().tryLock("kept"), is(true));
        cluster.work();
        for (var node : cluster.nodes())
            c.step(node + " is paused, and goes on", () -> {
                try (var _ = node.pause()) {
                    cluster.carriesOnWithout(node);
                }
                cluster.carriesOn();
                c.check("held.stays-held", cluster.isHeld("kept"), is(true));
            });
        cluster.judge();
    }
}
