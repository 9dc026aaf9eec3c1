package links.netns;

import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;

import fault.MissedFaults;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import kit.Case;
import links.TrafficWatch;
import systems.service.ServiceCluster;
import systems.service.ServicePlace;

/** The network faults of {@link Scenarios}, and the faults of nodes. They share one simulation. */
final class SimulatedFaults {
    private final Case c;
    private final Scenarios hosts;
    private final ServiceCluster cluster;

    private SimulatedFaults(Case c) {
        this.c = c;
        hosts = new Scenarios(
                c,
                Scenarios.hosts(c, ServicePlace::host)
                        .port(80)
                        .ready(node -> node.get("/name").status() == 200)
                        .onLossyDisks());
        cluster = hosts.cluster;
    }

    static void check(Case c) {
        var run = new SimulatedFaults(c);
        c.check("node.has-its-name", run.hosts.ask(2, "/name"), is("node2"));
        run.hosts.networkFaults();
        c.step("idle faults", run::idle);
        c.step("clock", run::clock);
        c.step("pause, power loss and kill", run::outages);
    }

    /** Nodes 1 and 3 have had no connection that could still send a packet. */
    private void idle() {
        List<String> misses = new ArrayList<>();
        try (var _ = new MissedFaults(c, misses::add)) {
            cluster.network().cutBetween(1, 3).undo();
            cluster.network().packets().from(3).to(1).drop().undo();
        }
        c.check("idle.misses", misses, contains(endsWith(TrafficWatch.NO_PACKETS), endsWith(TrafficWatch.NO_PACKETS)));
    }

    private void clock() {
        try (var _ = cluster.node(1).clock(Duration.ofHours(5))) {
            c.check("new-program.is-ahead", hoursAhead(1), is(5L));
            c.check("other-node.is-right", hoursAhead(2), is(0L));
        }
        c.check("clock.is-restored", hoursAhead(1), is(0L));
    }

    private long hoursAhead(int node) {
        long before = Instant.now().getEpochSecond();
        return Duration.ofSeconds(Long.parseLong(hosts.ask(node, "/date")) - before)
                .toHours();
    }

    private void outages() {
        try (var _ = cluster.node(1).pause()) {
            c.check("paused.is-silent", answerToPeer(), is("TimeoutError"));
        }
        hosts.ask(1, "/write/unsynced");
        cluster.node(1).losePower();
        c.check("powerless.is-silent", answerToPeer(), is("TimeoutError"));
        cluster.node(1).restart();
        c.check("restarted.answers", answerToPeer(), is("1"));
        cluster.node(1).kill();
        c.check("killed.refuses", answerToPeer(), is("ConnectionRefusedError"));
    }

    private String answerToPeer() {
        return hosts.fetch(2, 1, 1, 1);
    }
}
