package deploy;

import fault.Fault;
import fault.Impact;
import fault.Injected;
import fault.InlineFault;
import fault.Witness;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kit.Case;
import kit.UsageError;
import links.TrafficWatch;
import links.netns.AppliedRule;
import links.netns.Fabric;
import links.netns.PacketAction;
import links.netns.PacketRule;

/**
 * A selection of packets on a private network, and the faults that act on it
 * (docs/reference/network-faults.md#packet-faults). At first it has all packets between nodes. Each fault lasts until
 * the end of its block, or {@link Network#heal}.
 *
 * <pre>
 * cluster.network().packets().from(1).to(2, 3).port(16379).drop();
 * </pre>
 */
public final class Packets {
    /** Stands for all clients of the case, in place of the id of a node. */
    public static final int CLIENTS = 0;

    private final Case c;
    private final Deployment deployment;
    private final Selection selection;

    private record Selection(List<Integer> sources, List<Integer> destinations, boolean bothWays, OptionalInt port) {}

    Packets(Case c, Deployment deployment) {
        this(c, deployment, new Selection(deployment.ids(), deployment.ids(), false, OptionalInt.empty()));
    }

    private Packets(Case c, Deployment deployment, Selection selection) {
        this.c = c;
        this.deployment = deployment;
        this.selection = selection;
    }

    private Packets with(Selection other) {
        return new Packets(c, deployment, other);
    }

    public Packets from(Integer... nodes) {
        return with(new Selection(List.of(nodes), selection.destinations, selection.bothWays, selection.port));
    }

    public Packets to(Integer... nodes) {
        return with(new Selection(selection.sources, List.of(nodes), selection.bothWays, selection.port));
    }

    /** Adds the opposite direction. */
    public Packets andBack() {
        return with(new Selection(selection.sources, selection.destinations, true, selection.port));
    }

    /** Both directions between one side and everybody else. The clients are on this side if it names {@link #CLIENTS}. */
    public Packets around(Integer... side) {
        Stream<Integer> others = Stream.concat(Stream.of(CLIENTS), deployment.ids().stream())
                .filter(id -> !List.of(side).contains(id));
        return from(side).to(others.toArray(Integer[]::new)).andBack();
    }

    /** Only TCP and UDP packets that go to this port or come from it. */
    public Packets port(int number) {
        return with(
                new Selection(selection.sources, selection.destinations, selection.bothWays, OptionalInt.of(number)));
    }

    /** They vanish. */
    public Injected drop() {
        return begin("cut", PacketAction.Drop::new);
    }

    /** They are answered by a TCP reset or an ICMP error. */
    public Injected reject() {
        return begin("cut", PacketAction.Reject::new);
    }

    /** They arrive when the fault is undone, up to 64 MiB for each direction. */
    public Injected hold() {
        return begin("held packets", PacketAction.Hold::new);
    }

    /** They arrive later. Jitter adds or takes up to so much for each packet, and so reorders them. */
    public Injected delay(Duration latency, Duration jitter) {
        require(
                latency.isPositive() && !jitter.isNegative() && jitter.compareTo(latency) <= 0,
                "a latency is positive, and its jitter at most as long");
        return begin(
                "latency",
                () -> new PacketAction.Delay(latency, jitter, c.random().split()));
    }

    /** This share of them vanishes, such as 0.1. */
    public Injected lose(double share) {
        requireShare(share);
        return begin(
                "packet loss", () -> new PacketAction.Lose(share, c.random().split()));
    }

    /** This share of them arrives twice. */
    public Injected duplicate(double share) {
        requireShare(share);
        return begin(
                "packet duplication",
                () -> new PacketAction.Duplicate(share, c.random().split()));
    }

    /** Each direction carries so many kilobytes of 1000 bytes a second. */
    public Injected throttle(int kilobytesPerSecond) {
        require(kilobytesPerSecond > 0, "a bandwidth is positive");
        return begin("bandwidth", () -> new PacketAction.Throttle(kilobytesPerSecond));
    }

    private static void requireShare(double share) {
        require(share > 0 && share <= 1, "a share of packets is above 0 and at most 1, not " + share);
    }

    private static void require(boolean holds, String message) {
        if (!holds) throw new UsageError(message);
    }

    private Injected begin(String name, Supplier<PacketAction> action) {
        Set<List<Integer>> directions = new LinkedHashSet<>();
        for (int from : selection.sources)
            for (int to : selection.destinations) {
                if (from == to) continue;
                directions.add(List.of(from, to));
                if (selection.bothWays) directions.add(List.of(to, from));
            }
        require(!directions.isEmpty(), "no packets go " + this);
        PrivateNetwork network = deployment.privateNetwork().orElseThrow();
        List<PacketRule> rules = directions.stream()
                .map(it -> new PacketRule(
                        network.endpoint(it.getFirst()),
                        network.endpoint(it.getLast()),
                        PacketRule.Traffic.ALL,
                        selection.port,
                        action.get()))
                .toList();
        return deployment.network().begin(faultOf(name, rules));
    }

    /** Witnesses: the router confirms the rules, and they count the packets that they affect. */
    private Fault faultOf(String name, List<PacketRule> rules) {
        List<AppliedRule> applied = new CopyOnWriteArrayList<>();
        LongSupplier affected =
                () -> applied.stream().mapToLong(AppliedRule::affected).sum();
        Impact impact = () -> Optional.of(TrafficWatch.NO_PACKETS).filter(_ -> affected.getAsLong() == 0);
        return new InlineFault(name, toString(), impact, () -> {
            Fabric fabric = Fabric.here();
            applied.addAll(fabric.apply(rules));
            return new Witness(fabric.routerName() + " diverts " + rules.size() + " directions", () -> {
                fabric.release(applied);
                return affected.getAsLong() + " packets were affected";
            });
        });
    }

    private static String names(List<Integer> ids) {
        return ids.stream().map(id -> id == CLIENTS ? "clients" : id.toString()).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return "from " + names(selection.sources) + " to " + names(selection.destinations)
                + (selection.bothWays ? " and back" : "")
                + (selection.port.isPresent() ? " on port " + selection.port.getAsInt() : "");
    }
}
