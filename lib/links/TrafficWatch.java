package links;

import cluster.Node;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import kit.Unchecked;
import kit.os.Sockets;

/** Finds out whether the servers' own traffic meets a fault on links, or goes around it. */
public final class TrafficWatch {
    public static final String NO_PACKETS =
            "it affected none of the nodes' packets. Keep clients working during the fault, and let it last longer";

    private final Links links;
    private final List<Link> over;
    private final Optional<String> bypassAtStart;
    private final List<Runnable> sensors = new ArrayList<>();
    private final OptionalLong packetsAtStart;
    private volatile boolean hit;

    TrafficWatch(Links links, List<Link> over, boolean needsTraffic) {
        this.links = links;
        this.over = over;
        bypassAtStart = bypass();
        if (bypassAtStart.isPresent()) links.bypassed(bypassAtStart);
        packetsAtStart = links.affectedPackets(over);
        hit = !needsTraffic || (packetsAtStart.isEmpty() && over.stream().anyMatch(links.carrier()::isInUse));
    }

    /** Ends the watch. Returns why the fault did not hit the servers, with the remedy. */
    public Optional<String> missed() {
        links.unwatch(this);
        if (packetsAtStart.isPresent())
            return Optional.of(NO_PACKETS)
                    .filter(_ -> !hit && links.affectedPackets(over).equals(packetsAtStart));
        Optional<String> bypass = bypassAtStart.or(this::bypass);
        if (bypass.isEmpty() && hit) return Optional.empty();
        links.bypassed(bypass);
        return Optional.of(bypass.orElse("no node used these links meanwhile. Keep clients working during the fault")
                + ". Nodes must reach each other only by the addresses of peer() or to(): turn off address discovery");
    }

    /** Starts to look for connections. The kit's own probes must not run meanwhile. */
    void resume() {
        if (hit || packetsAtStart.isPresent()) return;
        for (Link link : over) {
            boolean isCut = links.impairmentsOf(link).values().stream().anyMatch(Impairment::disables);
            // a link on other hosts has no port on this machine
            if (isCut && links.carrier() instanceof Proxies) {
                catchFirstAttempt(link);
            } else {
                BooleanSupplier connected = links.carrier().watchConnections(link);
                sensors.add(() -> {
                    if (connected.getAsBoolean()) hit = true;
                });
                // a client that connected during the probes may wait on that connection until the fault ends;
                // the watch is asked first, since listing the sockets costs a command on a remote host
                if (!hit && (connected.getAsBoolean() || links.carrier().isInUse(link))) hit = true;
            }
        }
    }

    void suspend() {
        sensors.forEach(Runnable::run);
        sensors.clear();
    }

    /** A closed port counts nothing. So it resets one connection, as if the cut had just met it, and refuses after. */
    private void catchFirstAttempt(Link link) {
        InetSocketAddress address = Sockets.address(link.listen());
        var port = Unchecked.orElse(null, () -> new ServerSocket(address.getPort(), 0, address.getAddress()));
        if (port == null) return; // the watch of an overlapping fault has it, and shares what it sees
        Thread acceptor = Thread.ofPlatform()
                .daemon()
                .name("watch-" + link)
                .start(() -> Unchecked.quietly(() -> {
                    try (Socket attempt = port.accept();
                            port) {
                        links.watches().stream()
                                .filter(watch -> watch.over.contains(link))
                                .forEach(watch -> watch.hit = true);
                        attempt.setSoLinger(true, 0);
                    }
                }));
        sensors.add(() -> {
            Unchecked.quietly(port::close);
            Unchecked.await(acceptor::join);
        });
    }

    /** Looks for a direct connection between two nodes all of whose links are impaired. */
    private Optional<String> bypass() {
        if (!links.looksForBypass()) return Optional.empty();
        Map<String, Set<Sockets.Connection>> held = new HashMap<>();
        for (Link link : over) {
            if (!separates(link.from(), link.to())) continue;
            Set<Sockets.Connection> ofTarget = held.computeIfAbsent(link.to(), this::connectionsOf);
            for (Sockets.Connection connection : held.computeIfAbsent(link.from(), this::connectionsOf))
                if (ofTarget.contains(connection.reversed()))
                    return Optional.of(links.node(link.from()) + " and " + links.node(link.to())
                            + " have a direct connection that bypasses the links, " + connection);
        }
        return Optional.empty();
    }

    private boolean separates(String a, String b) {
        return links.all().stream()
                .filter(link -> List.of(link.from(), link.to()).containsAll(List.of(a, b)))
                .allMatch(over::contains);
    }

    private Set<Sockets.Connection> connectionsOf(String id) {
        Node node = links.node(id);
        return node == null ? Set.of() : node.connections();
    }
}
