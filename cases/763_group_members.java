///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION All clients agree who is in a group; an entry outlives a crash of the servers, and goes with its session.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN GroupMembers
//DEPS ../lib/Casebook.java
//SYSTEM coordination
//TAGS faults
//CLAUSES 15
//TIMEOUT 420
//MEMORY_MIB 700

import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.is;

import driver.CoordinationServer.Feature;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.Together;
import systems.coordination.Coordination;
import systems.coordination.Participant;
import systems.own.DrivenNode;

class GroupMembers {
    static void main(String[] args) {
        Case.run(args, GroupMembers::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c, Feature.MEMBERS);
        Participant stays = cluster.lastingClient(), leaves = cluster.lastingClient(), dies = cluster.client();
        c.step("three members join at different nodes", () -> {
            Stream.of(stays, leaves, dies).forEach(member -> member.join("team"));
            agree(c, cluster, "joined", Duration.ZERO, stays, leaves, dies);
        });
        c.step("one dies", () -> {
            dies.cut();
            agree(c, cluster, "died", dies.lease(), stays, leaves);
        });
        c.step("one leaves", () -> {
            leaves.close();
            agree(c, cluster, "left", Duration.ZERO, stays);
        });
        c.step("one joins and dies, and all nodes are killed before its lease ends", () -> {
            Participant late = cluster.client();
            late.join("team");
            late.cut();
            Together.each(cluster.nodes(), DrivenNode::kill);
            cluster.restart();
            agree(c, cluster, "restarted", late.lease().plus(cluster.noticeBound()), stays);
        });
    }

    private static void agree(Case c, Coordination cluster, String when, Duration after, Participant... members) {
        Set<String> names = Stream.of(members).map(Participant::name).collect(Collectors.toSet());
        Supplier<List<Set<String>>> atEachNode = () -> {
            cluster.pass(Duration.ofMillis(500)); // each look opens a session at each node
            return cluster.nodes().stream()
                    .map(_ -> cluster.patiently(client -> client.members("team")))
                    .toList();
        };
        c.checkWithin(after.plus(cluster.noticeBound()), when + ".all-agree", atEachNode, everyItem(is(names)));
    }
}
