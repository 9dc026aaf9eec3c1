package deploy;

import deploy.NodeGroup.Member;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import kit.Case;
import kit.NetworkChoice;
import kit.NoWitness;
import kit.SetupError;
import kit.os.Sockets;
import kit.simulated.Simulator;
import links.Link;
import links.Links;
import links.Question;
import links.netns.Endpoint;
import links.netns.Fabric;
import links.netns.PacketCarrier;
import links.netns.VirtualHost;
import links.wire.Wire;

/** The hosts that the nodes of one deployment have on the private network (docs/reference/network-faults.md). */
final class PrivateNetwork implements AutoCloseable {
    /** Options that name a server outside, to which no route would lead. */
    private static final String OUTSIDE = "--(at|on|redis-url|s3-endpoint|etcd-endpoints|iggy)(=.*)?";

    private final Case c;
    private final Map<Integer, VirtualHost> hosts = new TreeMap<>();
    /** Own hosts by their ids, and those of the case's other deployments by their names. */
    private final Map<String, VirtualHost> ends = new ConcurrentHashMap<>();

    private final Map<String, Wire> relays = new HashMap<>();
    private Links links;

    PrivateNetwork(Case c) {
        this.c = c;
    }

    /** The reason for which this case cannot have a private network, with the remedy. */
    static Optional<String> unavailable(Case c) {
        if (Fabric.here().isEntered()) return Optional.empty();
        if (c.options().network() == NetworkChoice.PROXIES) return Optional.of("--network proxies rules it out");
        Optional<String> outside = c.options().flagsGiven().stream()
                .filter(flag -> flag.matches(OUTSIDE))
                .findFirst();
        if (outside.isPresent()) return Optional.of(outside.get().split("=")[0] + " names a server outside of it");
        if (!c.canRelaunch())
            return Optional.of(
                    "the case cannot start again at this point; run it as a case file with --network private");
        return Fabric.here().unavailable();
    }

    /** Whether this case may have hosts without starting again. */
    static boolean isAtHand(Case c) {
        return Simulator.isInside() && c.options().network() != NetworkChoice.PROXIES;
    }

    /** Creates the hosts that these nodes do not have yet. */
    void add(NodeGroup group) {
        List<Member> fresh = group.members().stream()
                .filter(member -> !hosts.containsKey(member.id()))
                .toList();
        if (fresh.isEmpty()) return;
        List<VirtualHost> created =
                Fabric.here().createHosts(fresh.stream().map(Member::name).toList());
        for (int i = 0; i < fresh.size(); i++) hosts.put(fresh.get(i).id(), created.get(i));
        Fabric.here()
                .commandToJoin()
                .ifPresent(
                        join -> c.note("network: private; another terminal reaches the nodes by " + join + " COMMAND"));
    }

    VirtualHost host(int id) {
        if (!hosts.containsKey(id)) throw new SetupError("no node " + id + " among " + hosts.keySet());
        return hosts.get(id);
    }

    Endpoint endpoint(int id) {
        return id == Packets.CLIENTS ? Endpoint.CLIENTS : host(id).endpoint();
    }

    /** The address by which nodes reach a server. One on the case's own loopback is on the side of the clients. */
    String route(String address) {
        if (!Sockets.address(address).getAddress().isLoopbackAddress()) return address;
        return relays.computeIfAbsent(
                        address, _ -> new Wire("to-" + address, Endpoint.CLIENTS.address() + ":0", Wire.to(address)))
                .address();
    }

    /** A link for each ordered pair of the hosts that there are by now. */
    synchronized Links links() {
        hosts.forEach((id, host) -> ends.put(id.toString(), host));
        Fabric.here().hosts().stream()
                .filter(host -> !hosts.containsValue(host))
                .forEach(host -> ends.put(host.name(), host));
        List<Link> wanted = new ArrayList<>();
        for (String from : new TreeSet<>(ends.keySet()))
            for (String to : new TreeSet<>(ends.keySet()))
                if (!from.equals(to))
                    wanted.add(Link.of(
                            from, to, "peer", ends.get(to).name(), ends.get(to).name(), Question.HTTP));
        if (wanted.isEmpty())
            throw new NoWitness("a single node has no peers; network().packets() can cut it off from its clients");
        if (links == null)
            links = Links.carriedBy(c, _ -> new PacketCarrier(ends::get, new SplittableRandom(c.seed())), wanted);
        wanted.removeAll(links.all());
        links.add(wanted);
        return links;
    }

    @Override
    public void close() {
        if (links != null) links.close();
        relays.values().forEach(Wire::close);
        hosts.values().forEach(VirtualHost::close);
    }
}
