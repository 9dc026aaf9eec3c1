///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Of several candidates one leads, and another takes over when the leader leaves, dies or sleeps.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LeaderElection
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults
//CLAUSES 13 *.never-two 14 *.one-is-elected
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;

import driver.CoordinationServer.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Case;
import systems.coordination.Coordination;
import systems.coordination.Participant;

class LeaderElection {
    static void main(String[] args) {
        Case.run(args, LeaderElection::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c, Feature.ELECTIONS);
        List<Participant> candidates =
                new ArrayList<>(Stream.generate(cluster::client).limit(4).toList());
        Supplier<Participant> leader = () -> candidates.remove(elected(c, cluster, "quiet", candidates));
        c.step("the leader sleeps past its lease, and wakes up", () -> {
            Participant sleeper = leader.get();
            try (var _ = sleeper.silence()) {
                elected(c, cluster, "asleep", candidates);
            }
            candidates.add(sleeper);
            elected(c, cluster, "awake", candidates);
        });
        c.step("the leader leaves", () -> {
            leader.get().close();
            elected(c, cluster, "left", candidates);
        });
        c.step("the leader dies", () -> {
            leader.get().cut();
            elected(c, cluster, "died", candidates);
        });
    }

    /** Returns the index of the leader. */
    private static int elected(Case c, Coordination cluster, String when, List<Participant> candidates) {
        var seen = new AtomicReference<List<Participant>>();
        Supplier<List<Participant>> leaders = () -> seen.updateAndGet(_ -> cluster.leaders("boss", candidates));
        c.checkThroughout(cluster.seconds(1), when + ".never-two", leaders, hasSize(lessThan(2)));
        c.requireWithin(cluster.bound(), when + ".one-is-elected", leaders, not(empty()));
        c.check(when + ".never-two", seen.get(), hasSize(1));
        return candidates.indexOf(seen.get().getFirst());
    }
}
