///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION A node is killed under load and comes back: clients of the others get right answers within the goals before, during and after, and it has what it missed.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
//MAIN MixAcrossAKill
//DEPS ../lib/Casebook.java
//SYSTEM rimio
//NEEDS redis
//TAGS load faults
//WEIGHT alone

import java.util.List;
import kit.Case;
import systems.rimio.ObjectLoad;
import systems.rimio.ObjectLoad.Api;
import systems.rimio.Rimio;
import systems.rimio.RimioNode;

class MixAcrossAKill {
    static void main(String[] args) { Case.run(args, MixAcrossAKill::check); }

    /** The contract names no latency; a hundred times what an idle machine shows. */
    private static final List<String> GOALS = List.of("p50<300ms", "p99<1s", "max<5s");
    /** What was under way to the killed node may wait for it. */
    private static final List<String> STRIKE = List.of("p50<500ms", "max<8s");
    /** Its start takes a core of a small machine. */
    private static final List<String> DURING = List.of("p50<500ms", "p99<3s", "max<8s");

    static void check(Case c) {
        try (var cluster = Rimio.cluster(c).nodes(3).minWriteReplicas(2).start()) {
            var objects = ObjectLoad.on(c, cluster, List.of(1, 2), Api.NATIVE, Api.S3);
            RimioNode node = cluster.node(3);
            var load = objects.judgeAcross("node 3 is killed under load, and comes back", () -> killed(node));
            c.step("the goals are kept", () -> load.keepsGoals(GOALS, STRIKE, DURING));
        }
    }

    private static AutoCloseable killed(RimioNode node) {
        node.kill();
        return node::start;
    }
}
