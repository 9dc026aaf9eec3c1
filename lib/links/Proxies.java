package links;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import kit.NoWitness;
import kit.SetupError;
import kit.Skipped;
import kit.Unchecked;
import kit.os.OperatingSystem;
import kit.os.Sockets;
import toxiproxy.ProxyApi;
import toxiproxy.ProxySpec;
import toxiproxy.ToxiproxyServer;

/** Carries each link by a proxy of one Toxiproxy. */
record Proxies(Links links, ToxiproxyServer server, ProxyApi api) implements Carrier {
    @Override
    public void add(Collection<Link> wanted) {
        try {
            api.populate(wanted.stream()
                    .map(l -> ProxySpec.of(l.name(), l.listen(), l.upstream()))
                    .toList());
        } catch (NoWitness e) {
            throw new SetupError("the links cannot be opened: " + e.getMessage(), e);
        }
        List<String> wrong = Deviations.ofProxies(this);
        if (!wrong.isEmpty()) throw new SetupError("the links are not as asked: " + String.join("; ", wrong));
    }

    @Override
    public void remove(Link link) {
        api.delete(link.name());
    }

    private long disabling(Link link) {
        return links.impairmentsOf(link).values().stream()
                .filter(Impairment::disables)
                .count();
    }

    @Override
    public void impair(Collection<Link> over, String id, Impairment impairment) {
        for (Link link : over) {
            if (impairment.disables() && disabling(link) == 1) api.disable(link.name());
            impairment.toxics(id).forEach(toxic -> api.add(link.name(), toxic));
        }
    }

    @Override
    public void release(Collection<Link> over, String id, Impairment impairment) {
        for (Link link : over) {
            impairment.toxics(id).forEach(toxic -> api.remove(link.name(), toxic.name()));
            if (impairment.disables() && disabling(link) == 0) api.enable(link.name());
        }
    }

    @Override
    public List<String> deviations() {
        List<String> ofProxies = Deviations.ofProxies(this);
        return ofProxies.isEmpty() && links.isProbing() ? Deviations.ofProbes(links) : ofProxies;
    }

    @Override
    public int connections(Link link) {
        return server.embedded()
                .map(e -> e.connections(link.name()))
                .orElseGet(() -> Sockets.established(link.listen()));
    }

    /** The embedded proxy notices the end of a probe late. The kernel's table is exact, but slow. */
    @Override
    public boolean isInUse(Link link) {
        if (connections(link) == 0) return false;
        if (server.embedded().isEmpty() || !links.isProbing()) return true;
        return Unchecked.orElse(true, Skipped.class, () -> Sockets.established(link.listen()) > 0);
    }

    /** Toxiproxy counts no connections, but Linux lists each for a minute after its end, unless it was reset. */
    @Override
    public BooleanSupplier watchConnections(Link link) {
        if (server.embedded().isPresent()) {
            long before = server.embedded().get().accepted(link.name());
            return () -> server.embedded().get().accepted(link.name()) > before;
        }
        if (links.impairmentsOf(link).values().stream().anyMatch(it -> it.met() == Outcome.RESET)) return () -> true;
        int port = Sockets.address(link.listen()).getPort();
        Optional<Set<Integer>> before = OperatingSystem.here().recentPeerPorts(port);
        return () -> before.isEmpty()
                || !before.get()
                        .containsAll(
                                OperatingSystem.here().recentPeerPorts(port).orElse(Set.of()));
    }

    @Override
    public String whole() {
        return "answer, enabled and without toxics";
    }

    @Override
    public void close() {
        try (api) {
            Set<String> there = api.proxies().keySet();
            links.all().stream().map(Link::name).filter(there::contains).forEach(api::delete);
        }
    }
}
