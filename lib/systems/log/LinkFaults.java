package systems.log;

import cluster.Wait.Seen;
import deploy.Network;
import fault.Fault;
import fault.Injected;
import fault.Witness;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import kit.Case;
import links.Link;
import links.Links;
import systems.quorum.Waiting;

/**
 * The {@link Network} of nodes that elect a leader. Before the first fault, each follower must hold a connection to
 * its leader over a link: nothing would follow from cutting a link that nobody uses.
 */
public class LinkFaults extends Network {
    private static final Duration TRAFFIC_LIMIT = Duration.ofSeconds(15);

    private final Supplier<String> idle;
    private final Waiting waiting;
    private final Duration healBound;
    private boolean proven;

    /**
     * @param links throws where there are none
     * @param idle names links that should hold a connection of a follower to its leader, and do not
     * @param healBound from the end of all faults until none is idle
     */
    public LinkFaults(Case c, Supplier<Links> links, Supplier<String> idle, Waiting waiting, Duration healBound) {
        this(c, links, String::valueOf, idle, waiting, healBound);
    }

    /** As above, for links that do not name nodes by their ids. */
    public LinkFaults(
            Case c,
            Supplier<Links> links,
            IntFunction<String> endpoint,
            Supplier<String> idle,
            Waiting waiting,
            Duration healBound) {
        super(c, links, endpoint);
        this.idle = idle;
        this.waiting = waiting;
        this.healBound = healBound;
    }

    /** @deprecated use {@link #cutBetween}: a service's {@code cut(1, 2)} means something else */
    @Deprecated
    public Injected cut(int a, int b) {
        return cutBetween(a, b);
    }

    /** @deprecated use {@link #delay} */
    @Deprecated
    public Injected addLatency(int node, int latencyMs) {
        return delay(Duration.ofMillis(latencyMs), node);
    }

    /** Links of clients are not among them. */
    @Override
    public List<Link> linksAround(Collection<Integer> nodes) {
        return links().isolating(endpoints(nodes));
    }

    @Override
    public void heal() {
        release();
        waiting.within("connections-in-time", healBound, () -> {
            String missing = idle.get();
            return Seen.when(missing.isEmpty(), missing);
        });
    }

    /** The first fault calls it; a case does so earlier if that fault may find no leader. */
    @Override
    public void requireTraffic() {
        Witness.of("links carry what followers ask of leaders", TRAFFIC_LIMIT, idle, String::isEmpty);
        proven = true;
    }

    @Override
    public Injected begin(Fault fault) {
        if (!proven) requireTraffic();
        return super.begin(fault);
    }
}
