package deploy;

import cluster.Port;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import kit.SetupError;
import kit.Unchecked;
import links.Link;
import links.Question;
import links.netns.Fabric;

/**
 * The ports of a cluster, and the links between them. Nodes listen at 127.0.0.1. With links, node d listens for its
 * peers at 127.1.d.d, and node s finds it at 127.1.s.d and the same port (docs/contracts/log.md#how-kafka-is-run).
 */
public final class Addresses implements AutoCloseable {
    private static final AtomicInteger PORTS_ON_HOSTS = new AtomicInteger();
    private static final int FIRST_PORT_ON_HOSTS = 20_000;
    /** Some servers derive a second port by adding 10000, which shall stay below those of connections. */
    private static final int RANGE_ON_HOSTS = 2000;

    private final List<Integer> ids;
    private final boolean linked;
    private final String prefix;
    private final List<Ports> bound = new ArrayList<>();
    private final List<Port> held = new ArrayList<>();
    private final List<Port> fronts = new ArrayList<>();
    private final List<Link> wanted = new ArrayList<>();
    private Optional<IntFunction<String>> ownHosts = Optional.empty();

    /** One port of each node. */
    public record Ports(Map<Integer, Port> byNode, boolean linked) {
        public int number(int d) {
            return byNode.get(d).number();
        }

        /** Where node d listens. */
        public String at(int d) {
            return told(d, d);
        }

        /** Where node s finds node d: itself, or the link to it. */
        public String told(int s, int d) {
            return linked ? host(true, s, d) + ":" + number(d) : byNode.get(d).address();
        }
    }

    /** @param prefix of the names of links */
    public Addresses(Collection<Integer> ids, boolean linked, String prefix) {
        this.ids = List.copyOf(ids);
        this.linked = linked;
        this.prefix = prefix;
    }

    /** For nodes that have a host each, by its address. They need no proxies. */
    static Addresses onHosts(Collection<Integer> ids, IntFunction<String> address) {
        var addresses = new Addresses(ids, false, "");
        addresses.ownHosts = Optional.of(address);
        return addresses;
    }

    /** The same number for all nodes, which have a host each. */
    Ports onEachHost(int number) {
        return add(false, d -> newPort(d, Optional.of(number)));
    }

    /** A port of one node that the caller closes. A given number needs a host of its own. */
    Port newPort(int d, Optional<Integer> number) {
        if (ownHosts.isEmpty()) return Port.free();
        return Port.onOwnHost(
                ownHosts.get().apply(d),
                number.orElseGet(() -> FIRST_PORT_ON_HOSTS + PORTS_ON_HOSTS.getAndIncrement() % RANGE_ON_HOSTS));
    }

    public List<Integer> ids() {
        return ids;
    }

    /** The loopback address that stands for node d before node s. */
    public static String host(boolean linked, int s, int d) {
        return linked ? "127.1." + s + "." + d : "127.0.0.1";
    }

    /** @param base the port of the first node, which the next ones follow; 0 for free ones */
    public Ports forClients(int base) {
        return add(false, d -> base == 0 ? free(d, false) : hold(Port.fixed(base + ids.indexOf(d))));
    }

    /** Ports that the server chooses by itself. Other cases heed them also while a node starts. */
    public Ports chosen(int base) {
        return add(false, d -> fixed(d, false, base));
    }

    /** As {@link #forClients}, with a link for each ordered pair. @param question that a probe asks */
    public Ports forPeers(String protocol, Question question, int base) {
        Ports ports = add(linked, d -> base == 0 ? free(d, linked) : fixed(d, linked, base));
        for (int d : ids)
            for (int s : ids)
                if (s != d)
                    wanted.add(new Link(
                            name(protocol, s, d), "" + s, "" + d, protocol, ports.told(s, d), ports.at(d), question));
        return ports;
    }

    /** Puts a link for a client before one port of a node, if there are links. Returns what the client dials. */
    public String before(Ports ports, int d, String client, String protocol, Question question) {
        if (!linked) return ports.at(d);
        fronts.add(hold(Port.free()));
        String front = fronts.getLast().address();
        wanted.add(new Link(prefix + protocol + "_" + d, client, "" + d, protocol, front, ports.at(d), question));
        return front;
    }

    private Ports add(boolean behindLinks, Function<Integer, Port> port) {
        try {
            bound.add(new Ports(ids.stream().collect(Collectors.toMap(d -> d, port)), behindLinks));
            return bound.getLast();
        } catch (SetupError taken) {
            close();
            throw taken;
        }
    }

    /** Of another number than the node's other ports: Kafka refuses two listeners of one number, on any addresses. */
    private Port free(int d, boolean behindLinks) {
        if (ownHosts.isPresent()) return newPort(d, Optional.empty());
        Port port = hold(Port.freeOn(host(behindLinks, d, d)));
        if (bound.stream().anyMatch(other -> other.number(d) == port.number())) return free(d, behindLinks);
        try {
            return behindLinks ? withFronts(d, port) : port;
        } catch (SetupError taken) {
            return free(d, true);
        }
    }

    private Port fixed(int d, boolean behindLinks, int base) {
        Port port = hold(Port.fixedOn(host(behindLinks, d, d), base + ids.indexOf(d)));
        return behindLinks ? withFronts(d, port) : port;
    }

    private Port withFronts(int d, Port port) {
        for (int s : ids) if (s != d) fronts.add(hold(Port.fixedOn(host(true, s, d), port.number())));
        return port;
    }

    private Port hold(Port port) {
        held.add(port);
        return port;
    }

    /** The ports of a node, in the order in which they were asked for. */
    public List<Port> boundBy(int d) {
        return bound.stream().map(ports -> ports.byNode.get(d)).toList();
    }

    /** The links to be. Their addresses were kept from other programs, and may be bound from now on. */
    public List<Link> between() {
        fronts.forEach(Port::close);
        return List.copyOf(wanted);
    }

    /** The name of the link over which node s dials node d. */
    public String name(String protocol, int s, int d) {
        return prefix + "l" + s + "_" + d + "_" + protocol;
    }

    /** Writes a file for {@code -Djdk.net.hosts.file} of node s, in which each node d is {@code n<d>}. */
    public Path writeHosts(int s, Path file) {
        String nodes = ids.stream()
                .map(d -> ownHosts.map(address -> address.apply(d)).orElse(host(linked, s, d)) + " n" + d + "\n")
                .collect(Collectors.joining());
        String machine = Unchecked.orElse("", () -> InetAddress.getLocalHost().getHostName());
        return Unchecked.get(() -> Files.writeString(
                file,
                "127.0.0.1 localhost " + machine + "\n" + nodes + Fabric.here().hostsFile()));
    }

    @Override
    public void close() {
        held.forEach(Port::close);
    }
}
