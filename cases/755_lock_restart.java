///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION All nodes are killed, stopped, and killed again while clients work: a lock keeps its one holder.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockRestart
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS durability faults
//CLAUSES 1 history.one-holder 3 history.tokens-grow 18 history.permits-suffice 20 history.ids-differ 11 cluster.serves-in-time 7 held.stays-held 2 free.is-granted
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import java.util.function.Consumer;
import kit.Case;
import kit.Together;
import systems.coordination.Coordination;
import systems.own.DrivenNode;

class LockRestart {
    static void main(String[] args) {
        Case.run(args, LockRestart::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c);
        c.require("free.is-granted", cluster.lastingClient().tryLock("kept"), is(true));
        cluster.work();
        c.step("all nodes are killed", () -> outage(c, cluster, DrivenNode::kill));
        c.step("all nodes are stopped in good order", () -> outage(c, cluster, DrivenNode::stop));
        c.step("all nodes are killed after these recoveries", () -> outage(c, cluster, DrivenNode::kill));
        cluster.judge();
    }

    private static void outage(Case c, Coordination cluster, Consumer<DrivenNode> end) {
        Together.each(cluster.nodes(), end);
        cluster.restart();
        cluster.carriesOn();
        c.check("held.stays-held", cluster.isHeld("kept"), is(true));
    }
}
