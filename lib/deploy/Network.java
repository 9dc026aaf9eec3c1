package deploy;

import eu.rekawek.toxiproxy.ToxiproxyClient;
import fault.Cut;
import fault.CutMode;
import fault.Fault;
import fault.Flapping;
import fault.Injected;
import fault.Latency;
import fault.OneWayCut;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import kit.Case;
import kit.Skipped;
import links.Link;
import links.Links;

/**
 * The network faults of a deployment (docs/reference/network-faults.md#links-of-a-cluster). They add up, and each is
 * proven when it begins and when it ends.
 */
public class Network {
    /** For a case that asks for a network fault on a cluster without links. */
    public static final String NO_LINKS = "there is nothing to cut, as the cluster has no links: add .links() before"
            + " .start(), or the Need for links to start(c, …)";

    private final Case c;
    private final Supplier<Links> links;
    private final IntFunction<String> endpoint;
    private final Deque<Injected> faults = new ArrayDeque<>();
    private Supplier<Packets> packets = () -> {
        throw new Skipped("these links belong to no deployment, and carry no packets");
    };

    /**
     * @param links throws where there are none
     * @param endpoint the name that links have for a node
     */
    public Network(Case c, Supplier<Links> links, IntFunction<String> endpoint) {
        this.c = c;
        this.links = links;
        this.endpoint = endpoint;
    }

    /** The links themselves, for other faults: {@code new Bandwidth(network.links(), …)}. */
    public Links links() {
        return links.get();
    }

    /** Toxiproxy's own client, for the proxies that carry the links. */
    public ToxiproxyClient toxiproxy() {
        return links().server().client(c);
    }

    /** The names that {@link #toxiproxy} has for the links from and to these nodes. */
    public List<String> proxiesAround(Integer... nodes) {
        return linksAround(List.of(nodes)).stream().map(Link::name).toList();
    }

    /** Cuts these nodes off from all others, but not from each other: connections are refused, and open ones closed. */
    public Injected isolate(Integer... nodes) {
        return isolate(CutMode.REFUSE, nodes);
    }

    /** As {@link #isolate(Integer...)}, by refusal or by silence. */
    public Injected isolate(CutMode mode, Integer... nodes) {
        return begin(new Cut(links(), linksAround(List.of(nodes)), mode));
    }

    /** The nodes of each group reach each other, and no node of another group. */
    @SafeVarargs
    public final Injected partition(Set<Integer>... groups) {
        return begin(new Cut(
                links(),
                links().across(Arrays.stream(groups).map(this::endpoints).toList()),
                CutMode.REFUSE));
    }

    /** Cuts the links between two nodes, in both directions. Each still reaches all others. */
    public Injected cutBetween(int a, int b) {
        return partition(Set.of(a), Set.of(b));
    }

    /** Refuses what one node opens to another; answers on connections that the other opened still pass. */
    public Injected cutOneWay(int from, int to) {
        return begin(new OneWayCut(links(), endpoint.apply(from), endpoint.apply(to), CutMode.REFUSE));
    }

    /** Delays what these nodes and all others send each other. */
    public Injected delay(Duration latency, Integer... nodes) {
        return begin(new Latency(links(), linksAround(List.of(nodes)), (int) latency.toMillis(), 0));
    }

    /** Isolates these nodes several times for a while; returns after the last time. */
    public void flap(int times, Duration cutFor, Duration wholeFor, Integer... nodes) {
        begin(new Flapping(new Cut(links(), linksAround(List.of(nodes)), CutMode.REFUSE), times, cutFor, wholeFor))
                .undo();
    }

    /** Faults on single packets, TCP and UDP. The case moves to a private network for them, or is skipped. */
    public Packets packets() {
        return packets.get();
    }

    void selectPacketsBy(Supplier<Packets> source) {
        packets = source;
    }

    /** Undoes everything. Where nodes elect a leader, it also waits until they are connected to it again. */
    public void heal() {
        release();
    }

    /** Undoes everything, the last fault first, and waits for nothing. */
    public void release() {
        while (!faults.isEmpty()) faults.pop().undo();
    }

    /** Demands proof that the links carry the server's traffic. By default each fault watches for it. */
    public void requireTraffic() {
        links().requiringTraffic();
    }

    /** Injects a fault that {@link #heal} undoes. */
    public Injected begin(Fault fault) {
        Injected begun = fault.in(c);
        faults.push(begun);
        return begun;
    }

    /** The links that {@link #isolate} cuts; a {@link kit.NoWitness} if there are none. */
    public List<Link> linksAround(Collection<Integer> nodes) {
        return links().around(endpoints(nodes));
    }

    /** The links that {@link #cutBetween} cuts; a {@link kit.NoWitness} if there are none. */
    public List<Link> linksBetween(int a, int b) {
        return links().between(endpoints(Set.of(a)), endpoints(Set.of(b)));
    }

    /** The links that {@link #cutOneWay} cuts; a {@link kit.NoWitness} if there are none. */
    public List<Link> linksFrom(int from, int to) {
        return links().oneWay(endpoints(Set.of(from)), endpoints(Set.of(to)));
    }

    protected final Set<String> endpoints(Collection<Integer> nodes) {
        return nodes.stream().map(endpoint::apply).collect(Collectors.toCollection(TreeSet::new));
    }
}
