package systems.quorum;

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
import kit.Patience;
import links.Impairment;
import links.Link;
import links.Links;

/**
 * The {@link Network} of nodes that elect a leader. Before the first fault, each follower must hold a connection to
 * its leader over a link: nothing would follow from cutting a link that nobody uses. Where packets are counted, these
 * stand in for the connections of a server that uses UDP, or connects for each message.
 */
public class LinkFaults extends Network {
    /** Follows the name of an idle link. Any other report of idle links says that a leader is missing. */
    public static final String NO_CONNECTION = " holds no connection";

    private static final Duration TRAFFIC_LIMIT = Duration.ofSeconds(15);

    private static final Duration CONNECTION_LIMIT = Duration.ofSeconds(3);
    private static final Duration HEARTBEAT_LIMIT = Duration.ofSeconds(2);

    private final Supplier<String> idle;
    private final Waiting waiting;
    private final Duration healBound;
    private Runnable replicatedRequest = () -> {};
    private boolean proven;
    private boolean connectionless;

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

    /** Sets the request that makes the nodes talk if they are silent while idle, as without heartbeats. */
    public void causeTrafficBy(Runnable request) {
        replicatedRequest = request;
    }

    /** Links of clients are not among them. */
    @Override
    public List<Link> linksAround(Collection<Integer> nodes) {
        return links().isolating(endpoints(nodes));
    }

    @Override
    public void heal() {
        links(); // a cluster without links says so at once
        release();
        waiting.within("connections-in-time", healBound, () -> {
            String missing = idle.get();
            return Seen.when(connectionless ? hasLeader(missing) : missing.isEmpty(), missing);
        });
    }

    /** The first fault calls it; a case does so earlier if that fault may find no leader. */
    @Override
    public void requireTraffic() {
        connectionless = links().affectedPackets(links().all()).isPresent() && keepsNoConnections();
        if (connectionless) requirePackets();
        else Witness.of("links carry what followers ask of leaders", TRAFFIC_LIMIT, idle, String::isEmpty);
        proven = true;
    }

    /** Connections are missing during any election, so only the time with a leader counts. */
    private boolean keepsNoConnections() {
        Witness.of("the cluster has a leader", TRAFFIC_LIMIT, idle, LinkFaults::hasLeader);
        return Patience.lastWhile(missing -> !missing.isEmpty(), CONNECTION_LIMIT, idle)
                .endsWith(NO_CONNECTION);
    }

    private static boolean hasLeader(String missing) {
        return missing.isEmpty() || missing.endsWith(NO_CONNECTION);
    }

    /** Only impaired links count their packets. Afterwards each fault has to affect some, too. */
    private void requirePackets() {
        List<Link> all = links().all();
        long before = links().affectedPackets(all).orElseThrow();
        Links.Impaired counting = links().impair(all, new Impairment.Delay(1, 0));
        Supplier<String> silence =
                () -> links().affectedPackets(all).orElseThrow() > before ? "" : "no connection and no packet";
        try {
            String whileIdle = Patience.lastWhile(missing -> !missing.isEmpty(), HEARTBEAT_LIMIT, silence);
            if (!whileIdle.isEmpty()) replicatedRequest.run();
            Witness.of("links carry packets between the nodes", TRAFFIC_LIMIT, silence, String::isEmpty);
        } finally {
            counting.release();
        }
        super.requireTraffic();
    }

    @Override
    public Injected begin(Fault fault) {
        if (!proven) requireTraffic();
        return super.begin(fault);
    }
}
