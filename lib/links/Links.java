package links;

import cluster.Node;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kit.Case;
import kit.NoWitness;
import kit.SetupError;
import kit.Skipped;
import toxiproxy.ProxyApi;
import toxiproxy.ToxiproxyServer;

/**
 * The links of a cluster, on one {@link Carrier}: what is wrong with them on purpose, and whether they are as they
 * should be. Faults such as {@code fault.Cut} impair them; a case need not.
 *
 * <p>Whoever asks for links that are not there, or for none, gets a {@link NoWitness}: a fault is never silently nothing.
 */
public final class Links implements AutoCloseable {
    private static final int BYPASS_SAMPLE = 8;

    private final Carrier carrier;
    private final Map<String, Link> links = new LinkedHashMap<>();
    private final Map<String, Map<String, Impairment>> held = new LinkedHashMap<>();
    private final AtomicInteger impairments = new AtomicInteger();
    private final List<TrafficWatch> watches = new CopyOnWriteArrayList<>();
    private Function<String, Node> nodeById = _ -> null;
    private boolean needsTraffic;
    private volatile boolean probing = true;
    private Consumer<Optional<String>> onBypass = _ -> {};
    private int suspensions;
    private boolean closed;

    private Links(Function<Links, Carrier> carrier) { this.carrier = carrier.apply(this); }

    /**
     * Creates a proxy for each link by one request; they end with the case. The servers behind them need not run yet.
     * {@link SetupError} when an address is taken.
     */
    public static Links open(Case c, List<Link> wanted) {
        ToxiproxyServer server = ToxiproxyServer.of(c);
        return carriedBy(c, links -> new Proxies(links, server, new ProxyApi(server.host(), server.port())), wanted);
    }

    /** As {@link #open(Case, List)}, by any carrier. */
    public static Links carriedBy(Case c, Function<Links, Carrier> carrier, List<Link> wanted) {
        var links = new Links(carrier);
        if (wanted.isEmpty()) throw new SetupError("no links to open");
        c.closeAtEnd(links);
        links.add(wanted);
        return links;
    }

    /** Names the local node for each id, or null, so that faults notice connections which bypass the links. */
    public Links connecting(Function<String, Node> nodes) {
        nodeById = nodes;
        return this;
    }

    /** From now on, a fault counts only if a server holds or opens a connection over one of its links. */
    public Links requiringTraffic() {
        needsTraffic = true;
        return this;
    }

    /** From now on the proxies' state and the servers' traffic prove a fault. A probe of a paused node takes seconds. */
    public void stopProbing() { probing = false; }

    boolean isProbing() { return probing; }

    /** Socket tables are slow to read, so that without probes only a sample of the faults looks at them. */
    boolean looksForBypass() { return probing || impairments.get() % BYPASS_SAMPLE == 0; }

    /** Sets what is done when a fault misses the nodes. It gets the connection that bypasses the links, if one is seen. */
    public void onBypass(Consumer<Optional<String>> action) { onBypass = action; }

    void bypassed(Optional<String> connection) { onBypass.accept(connection); }

    /** As {@link Carrier#affectedPackets}. */
    public OptionalLong affectedPackets(List<Link> over) { return carrier.affectedPackets(over); }

    /** Starts the watch for a fault that is about to impair these links. */
    public synchronized TrafficWatch watch(List<Link> over) {
        var watch = new TrafficWatch(this, over, needsTraffic);
        watches.add(watch);
        return watch;
    }

    synchronized void unwatch(TrafficWatch watch) { unwatched(() -> watches.remove(watch)); }

    List<TrafficWatch> watches() { return watches; }

    Node node(String id) { return nodeById.apply(id); }

    Carrier carrier() { return carrier; }

    /** Runs the kit's own probes and changes, which no watch may take for traffic or stand in the way of. */
    private <T> T unwatched(Supplier<T> work) {
        suspendWatches();
        try {
            return work.get();
        } finally {
            resumeWatches();
        }
    }

    private synchronized void suspendWatches() {
        if (suspensions++ == 0) watches.forEach(TrafficWatch::suspend);
    }

    private synchronized void resumeWatches() {
        if (--suspensions == 0 && !closed) watches.forEach(TrafficWatch::resume);
    }

    /** Further links, such as those of servers that come later. */
    public synchronized void add(List<Link> wanted) {
        for (Link link : wanted) if (links.put(link.name(), link) != null) throw new SetupError("two links are called " + link);
        carrier.add(wanted);
    }

    /** Ends these links, with their proxies and what impairs them; unknown ones are none. */
    public synchronized void remove(Collection<Link> gone) {
        if (closed) return;
        suspendWatches();
        for (Link link : gone) {
            if (!links.remove(link.name(), link)) continue;
            held.remove(link.name());
            carrier.remove(link);
        }
        resumeWatches();
    }

    /** Which Toxiproxy carries them. */
    public ToxiproxyServer server() {
        if (carrier instanceof Proxies proxies) return proxies.server();
        throw new Skipped("Toxiproxy is not used with --on or on a private network");
    }

    /** As {@link Carrier#whole}. */
    public String whole() { return carrier.whole(); }

    public List<Link> all() { return List.copyOf(links.values()); }

    public Link named(String name) {
        Link link = links.get(name);
        if (link == null) throw new NoWitness("no link is called " + name + ", only " + links.keySet());
        return link;
    }

    /** Ids of those to whom a link leads; clients that only connect are not among them. */
    public Set<String> nodes() { return links.values().stream().map(Link::to).collect(Collectors.toCollection(TreeSet::new)); }

    /** The connections that nodes (or clients) of one set open to nodes of the other. */
    public List<Link> oneWay(Set<String> from, Set<String> to) {
        List<Link> found = opened(from, to);
        if (found.isEmpty()) throw new NoWitness("no links from " + from + " to " + to);
        return found;
    }

    private List<Link> opened(Set<String> from, Set<String> to) {
        Set<String> known = nodes();
        links.values().forEach(l -> known.add(l.from()));
        for (Set<String> side : List.of(from, to)) if (side.isEmpty() || !known.containsAll(side)) throw new NoWitness("no links from " + from + " to " + to + ": there are " + known);
        return links.values().stream().filter(l -> from.contains(l.from()) && to.contains(l.to())).toList();
    }

    /** The connections between two sets of nodes, whoever opens them. */
    public List<Link> between(Set<String> a, Set<String> b) { return across(List.of(a, b)); }

    /** The connections between the nodes of different groups, which must not overlap. */
    public List<Link> across(List<? extends Set<String>> groups) {
        if (groups.size() < 2) throw new NoWitness("nothing is cut by one group of nodes: " + groups);
        Set<Link> found = new HashSet<>();
        for (Set<String> from : groups)
            for (Set<String> to : groups) {
                if (from == to) continue;
                if (!Collections.disjoint(from, to)) throw new NoWitness("a node is in two groups: " + groups);
                found.addAll(opened(from, to));
            }
        if (found.isEmpty()) throw new NoWitness("no links between " + groups);
        return links.values().stream().filter(found::contains).toList();
    }

    /** The connections between these nodes and all other nodes. Clients are no nodes. */
    public List<Link> isolating(Set<String> isolated) {
        Set<String> others = new TreeSet<>(nodes());
        others.removeAll(isolated);
        return between(isolated, others);
    }

    /** The connections of these nodes with all others, whoever opens them; a node may only connect, or only listen. */
    public List<Link> around(Set<String> nodes) {
        List<Link> found = links.values().stream().filter(l -> nodes.contains(l.from()) != nodes.contains(l.to())).toList();
        if (found.isEmpty()) throw new NoWitness("no links between " + nodes + " and others: there are " + links.keySet());
        return found;
    }

    /** Asks over a link what its question is; without an answer within the limit, the link is silent. */
    public Probe probe(Link link, Duration limit) {
        return unwatched(() -> Probe.of(link.listen(), link.question(), 0, limit));
    }

    /** Connections that clients hold open through a link at this moment; {@link kit.Skipped} where neither proxy nor system tells. */
    public int connections(Link link) { return carrier.connections(link); }

    /** What one fault does to some links, until it is released. */
    public final class Impaired {
        private final String id;
        private final List<Link> over;
        private final Impairment impairment;

        private Impaired(String id, List<Link> over, Impairment impairment) {
            this.id = id;
            this.over = over;
            this.impairment = impairment;
        }

        /** Takes back this, and leaves what others do to the same links; a second call does nothing. */
        public void release() {
            synchronized (Links.this) {
                List<Link> still = over.stream().filter(link -> impairmentsOf(link).containsKey(id)).toList();
                still.forEach(link -> held.get(link.name()).remove(id));
                unwatched(() -> {
                    carrier.release(still, id, impairment);
                    return null;
                });
            }
        }
    }

    /** Impairs links, which is not proven yet; see {@link #deviations}. Several impairments of a link add up. */
    public synchronized Impaired impair(Collection<Link> over, Impairment impairment) {
        if (closed) throw new NoWitness("the links are closed");
        if (over.isEmpty()) throw new NoWitness("no links to impair");
        over.forEach(link -> { if (!link.equals(links.get(link.name()))) throw new NoWitness(link + " is none of these links"); });
        String id = "i" + impairments.incrementAndGet();
        over.forEach(link -> held.computeIfAbsent(link.name(), name -> new LinkedHashMap<>()).put(id, impairment));
        var impaired = new Impaired(id, List.copyOf(over), impairment);
        try {
            carrier.impair(over, id, impairment);
        } catch (Skipped e) {
            impaired.release();
            throw e;
        }
        return impaired;
    }

    /**
     * What is not as it should be, in words; empty when all is. Should be: each proxy is there, disabled or enabled and with the toxics
     * of all impairments and no other; a probe over each link meets what they make of it, and an answer over all others. A
     * link whose server does not even answer when asked directly owes no answer.
     */
    public List<String> deviations() { return unwatched(carrier::deviations); }

    /** The links that are impaired at present. */
    public synchronized List<Link> impaired() {
        return all().stream().filter(l -> !impairmentsOf(l).isEmpty()).toList();
    }

    /** The impairments of a link by the ids under which their toxics go. */
    public synchronized Map<String, Impairment> impairmentsOf(Link link) { return Map.copyOf(held.getOrDefault(link.name(), Map.of())); }

    public synchronized boolean isClosed() { return closed; }

    /** Removes the proxies, and so the connections through them; a second call does nothing. */
    @Override public synchronized void close() {
        if (closed) return;
        closed = true;
        suspendWatches();
        carrier.close();
    }
}
