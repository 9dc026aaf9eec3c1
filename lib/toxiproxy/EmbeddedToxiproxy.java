package toxiproxy;

import eu.rekawek.toxiproxy.model.ToxicDirection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import links.wire.Effects;
import links.wire.Wire;

/** Proxies in this JVM, a {@link Wire} each; {@link ProxyApi} commands them. */
public final class EmbeddedToxiproxy implements ProxyCommands, AutoCloseable {
    private static final Map<Integer, EmbeddedToxiproxy> HERE = new ConcurrentHashMap<>();
    /** No socket has such a number, so that none is taken for a Toxiproxy, or for this. */
    private static final AtomicInteger PORTS = new AtomicInteger(1 << 16);

    /** By which {@link ProxyApi} finds it in this JVM. */
    private final int port = PORTS.getAndIncrement();

    private final Map<String, Proxy> proxies = new TreeMap<>();

    private record Toxic(ToxicSpec spec, ToxicDirection stream, Effects effects, Object identity) {
        Toxic(ToxicSpec spec, Object identity) {
            this(spec, spec.direction(), spec.effects(identity), identity);
        }
    }

    private record Proxy(String name, Wire wire, String upstream, Map<String, Toxic> toxics) {
        ProxySpec spec() {
            Map<String, ToxicSpec> specs = new LinkedHashMap<>();
            toxics.forEach((toxic, t) -> specs.put(toxic, t.spec));
            return new ProxySpec(name, wire.address(), upstream, wire.listens(), specs);
        }

        void carry() {
            wire.carry(effects(ToxicDirection.UPSTREAM), effects(ToxicDirection.DOWNSTREAM));
        }

        private Effects effects(ToxicDirection of) {
            return toxics.values().stream()
                    .filter(t -> t.stream == of)
                    .map(Toxic::effects)
                    .reduce(Effects::and)
                    .orElse(Effects.NONE);
        }
    }

    public EmbeddedToxiproxy() {
        HERE.put(port, this);
    }

    static Optional<ProxyCommands> at(int port) {
        return Optional.ofNullable(HERE.get(port));
    }

    public int port() {
        return port;
    }

    @Override
    public synchronized void populate(List<ProxySpec> wanted) {
        for (ProxySpec p : wanted) {
            Proxy there = proxies.get(p.name());
            if (there != null) {
                if (there.wire.address().equals(p.listen()) && there.upstream.equals(p.upstream())) continue;
                there.wire.close();
            }
            var wire = new Wire(p.name(), p.listen(), Wire.to(p.upstream()));
            if (!p.enabled()) wire.refuse();
            proxies.put(p.name(), new Proxy(p.name(), wire, p.upstream(), new LinkedHashMap<>()));
        }
    }

    @Override
    public synchronized Map<String, ProxySpec> proxies() {
        Map<String, ProxySpec> found = new TreeMap<>();
        proxies.forEach((name, proxy) -> found.put(name, proxy.spec()));
        return found;
    }

    private Proxy named(String name) {
        if (!proxies.containsKey(name)) throw new IllegalStateException("proxy not found");
        return proxies.get(name);
    }

    @Override
    public synchronized void enable(String proxy) {
        named(proxy).wire.listen();
    }

    @Override
    public synchronized void disable(String proxy) {
        named(proxy).wire.refuse();
    }

    @Override
    public synchronized void delete(String proxy) {
        named(proxy).wire.close();
        proxies.remove(proxy);
    }

    @Override
    public synchronized void add(String proxy, ToxicSpec spec) {
        var toxic = new Toxic(spec, new Object());
        boolean isNew = named(proxy).toxics.putIfAbsent(spec.name(), toxic) == null;
        if (!isNew) throw new IllegalStateException("toxic already exists");
        named(proxy).carry();
    }

    /** Changes the attributes of a toxic, which keeps what it has counted. */
    synchronized void update(String proxy, ToxicSpec spec) {
        named(proxy).toxics.computeIfPresent(spec.name(), (_, old) -> new Toxic(spec, old.identity));
        named(proxy).carry();
    }

    @Override
    public synchronized void remove(String proxy, String toxic) {
        if (named(proxy).toxics.remove(toxic) == null) throw new IllegalStateException("toxic not found");
        named(proxy).carry();
    }

    @Override
    public synchronized void reset() {
        for (Proxy proxy : proxies.values()) {
            proxy.toxics.clear();
            proxy.carry();
            proxy.wire.listen();
        }
    }

    /** The wire of a proxy that is there. */
    synchronized Optional<Wire> wire(String proxy) {
        return Optional.ofNullable(proxies.get(proxy)).map(Proxy::wire);
    }

    /** Connections that clients hold open through a proxy; 0 for one that is not there. */
    public int connections(String proxy) {
        return wire(proxy).map(Wire::connections).orElse(0);
    }

    public long accepted(String proxy) {
        return wire(proxy).map(Wire::accepted).orElse(0L);
    }

    /** Ends all proxies and their connections. */
    @Override
    public synchronized void close() {
        HERE.remove(port);
        proxies.values().forEach(p -> p.wire.close());
    }
}
