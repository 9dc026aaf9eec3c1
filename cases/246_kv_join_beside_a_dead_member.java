///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A new member joins and gets the data, whichever of the three old ones is dead.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvJoinBesideADeadMember
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS faults membership
//CLAUSES 7 before.acked 19 joined.*
//TIMEOUT 420
//MEMORY_MIB 900

import static org.hamcrest.Matchers.*;
import static systems.kv.Answer.ACKED;
import static systems.kv.Answer.value;

import java.util.Set;
import kit.Case;
import kit.Patience;
import org.hamcrest.Matcher;
import systems.KeyValue;
import systems.kv.Capability;
import systems.kv.KvCluster;

class KvJoinBesideADeadMember {
    static void main(String[] args) {
        Case.run(args, KvJoinBesideADeadMember::check);
    }

    private static final int LATE = 4;

    static void check(Case c) {
        for (int dead = 1; dead <= 3; dead++) {
            int victim = dead;
            var wanted = KeyValue.cluster(c).named("without" + victim).nodes(3).later(LATE);
            try (var cluster = wanted.start()) {
                c.step("node " + victim + " dies before the new one starts", () -> join(c, cluster, victim));
            }
        }
    }

    private static void join(Case c, KvCluster cluster, int victim) {
        String key = cluster.key("old");
        c.require("before.acked", cluster.client().set(key, "kept").said(), is(ACKED));
        cluster.members().bringIn(LATE, () -> cluster.kill(victim));
        cluster.waitForWrite(cluster.bounds().failover()); // a new leader may count ahead of its last entry
        cluster.waitForCaughtUp(cluster.bounds().caughtUp(), LATE);
        c.check("joined.has-the-data", cluster.node(LATE).held(key).said(), is(value("kept")));
        // a server may drop the dead one, and a learner may refuse to list any
        Matcher<Iterable<Integer>> hasTheSurvivors =
                hasItems(cluster.others(victim, LATE).toArray(Integer[]::new));
        if (cluster.has(Capability.LEARNER)) hasTheSurvivors = anyOf(hasTheSurvivors, emptyIterable());
        Set<Integer> voters = Patience.lastWhile(
                not(hasTheSurvivors)::matches,
                cluster.bounds().caughtUp(),
                () -> cluster.node(LATE).status().voters());
        c.check("joined.knows-the-old-voters", voters, hasTheSurvivors);
    }
}
