///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION The clocks of the servers jump by an hour: no lease ends early by that, and none lasts too long.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LockClocks
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults clock clocks
//CLAUSES 2 free.* 10 ahead.* behind.*
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.is;

import cluster.NodeClock;
import fault.Injected;
import java.time.Duration;
import java.util.List;
import kit.Case;
import systems.coordination.Coordination;
import systems.coordination.Participant;

class LockClocks {
    static void main(String[] args) {
        Case.run(args, LockClocks::check);
    }

    static void check(Case c) {
        NodeClock.requireSupport();
        var cluster = Coordination.start(c);
        Duration hour = Duration.ofHours(1);
        c.step("all clocks jump ahead, past the end of a lease of ten minutes", () -> {
            c.require("free.is-granted", cluster.lastingClient().tryLock("kept"), is(true));
            List<Injected> clocks =
                    cluster.nodes().stream().map(node -> node.clock(hour)).toList();
            c.checkThroughout(cluster.seconds(3), "ahead.ends-no-lease", () -> cluster.isHeld("kept"), is(true));
            clocks.forEach(Injected::undo);
        });
        c.step("a holder dies, and all clocks jump back", () -> {
            Participant rival = cluster.lastingClient(), holder = cluster.client();
            c.require("free.is-granted", holder.tryLock("job"), is(true));
            holder.cut();
            cluster.nodes().forEach(node -> node.clock(hour.negated()));
            c.checkWithin(cluster.bound(), "behind.prolongs-no-lease", () -> rival.tryLock("job"), is(true));
        });
    }
}
