///usr/bin/env jbang "$0" "$@" ; exit $?
//DESCRIPTION Keys that were set for a time stay until it is over and go then, also when they are set again, or all clocks jump by hours.
//JAVA 25+
//RUNTIME_OPTIONS -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
//MAIN KvExpiry
//DEPS ../lib/Casebook.java
//SYSTEM key-value
//TAGS faults clock
//CLAUSES 42
//TIMEOUT 300
//MEMORY_MIB 1200

import static org.hamcrest.Matchers.*;

import cluster.NodeClock;
import fault.Injected;
import java.time.Duration;
import java.util.List;
import kit.Case;
import systems.KeyValue;
import systems.kv.Answer;
import systems.kv.Capability;
import systems.kv.KvCluster;
import systems.kv.KvNode;

class KvExpiry {
    static void main(String[] args) {
        Case.run(args, KvExpiry::check);
    }

    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Duration SHORT = Duration.ofSeconds(5);
    private static final Duration FAR = Duration.ofHours(2);
    /** Of a server that looks for such keys now and then, on a busy machine. */
    private static final Duration GONE = Duration.ofSeconds(30);

    private final Case c;
    private final KvCluster cluster;

    private KvExpiry(Case c, KvCluster cluster) {
        this.c = c;
        this.cluster = cluster;
    }

    static void check(Case c) {
        NodeClock.requireSupport();
        try (var cluster = KeyValue.cluster(c)
                .nodes(3)
                .orOneNode()
                .needing(Capability.EXPIRY)
                .start()) {
            var run = new KvExpiry(c, cluster);
            c.step("the same value is set again, for another time", run::again);
            c.step("all clocks jump two hours ahead", () -> run.jump("ahead", FAR));
            c.step("all clocks jump two hours back", () -> run.jump("behind", FAR.negated()));
        }
    }

    /** The two writes differ in their time alone. */
    private void again() {
        KvNode node = cluster.node(1);
        String longer = cluster.key("longer");
        String shorter = cluster.key("shorter");
        for (Duration time : List.of(SHORT, LONG)) node.setFor(longer, "held", time);
        for (Duration time : List.of(LONG, SHORT)) node.setFor(shorter, "held", time);
        c.checkWithin(
                GONE,
                "again.gone-when-its-time-is-over",
                () -> node.local(shorter).said(),
                is(Answer.ABSENT));
        c.check("again.there-until-then", node.local(longer).said(), is(Answer.value("held")));
    }

    private void jump(String where, Duration ahead) {
        KvNode node = cluster.node(1);
        String stays = cluster.key(where + "-stays");
        String goes = cluster.key(where + "-goes");
        node.setFor(stays, "held", LONG);
        node.setFor(goes, "held", SHORT);
        List<Injected> clocks =
                cluster.nodes().stream().map(each -> each.clock(ahead)).toList();
        c.checkWithin(
                GONE,
                where + ".gone-when-its-time-is-over",
                () -> node.local(goes).said(),
                is(Answer.ABSENT));
        c.check(where + ".there-until-then", node.local(stays).said(), is(Answer.value("held")));
        clocks.forEach(Injected::undo);
        c.check(where + ".there-when-clocks-are-right", node.local(stays).said(), is(Answer.value("held")));
    }
}
