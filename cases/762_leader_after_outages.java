///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Candidates that stay up elect a leader again after each kind of outage of the servers.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN LeaderAfterOutages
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
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kit.Case;
import kit.Together;
import systems.coordination.Coordination;
import systems.coordination.Participant;
import systems.own.DrivenNode;

class LeaderAfterOutages {
    static void main(String[] args) {
        Case.run(args, LeaderAfterOutages::check);
    }

    static void check(Case c) {
        var cluster = Coordination.start(c, Feature.ELECTIONS);
        List<Participant> candidates = Stream.generate(cluster::client).limit(3).toList();
        Supplier<List<Participant>> leaders = () -> cluster.leaders("boss", candidates);
        Consumer<String> recovers = when -> {
            cluster.restart();
            c.requireWithin(cluster.bound(), when + ".one-is-elected", leaders, not(empty()));
            c.checkThroughout(cluster.seconds(2), when + ".never-two", leaders, hasSize(lessThan(2)));
        };
        Duration outage = candidates.getFirst().lease().plus(cluster.seconds(2));
        c.step("three candidates stand", () -> recovers.accept("quiet"));
        c.step("all nodes stand still for longer than a lease", () -> {
            cluster.nodes().forEach(DrivenNode::pause);
            cluster.pass(outage);
            Together.each(cluster.nodes(), DrivenNode::resume);
            recovers.accept("paused");
        });
        c.step("all nodes are down for longer than a lease", () -> {
            Together.each(cluster.nodes(), DrivenNode::kill);
            cluster.pass(outage);
            recovers.accept("killed");
        });
        c.step("all nodes come back without their data", () -> {
            Together.each(cluster.nodes(), DrivenNode::loseData);
            cluster.pass(outage);
            recovers.accept("emptied");
        });
    }
}
