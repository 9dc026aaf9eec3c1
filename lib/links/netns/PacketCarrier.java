package links.netns;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import links.Carrier;
import links.Impairment;
import links.Link;
import links.netns.PacketRule.Traffic;

/** Carries links on the private network. A link has the packets of the connections that one host opens to another. */
public final class PacketCarrier implements Carrier {
    private final Fabric fabric = Fabric.here();
    private final Function<String, VirtualHost> hosts;
    private final SplittableRandom random;
    /** Released ones stay, for their counts. */
    private final List<Applied> applied = new CopyOnWriteArrayList<>();

    private record Applied(Link link, String id, AppliedRule rule) {}

    /** @param hosts by the names that links have for their ends */
    public PacketCarrier(Function<String, VirtualHost> hosts, SplittableRandom random) {
        this.hosts = hosts;
        this.random = random;
    }

    @Override
    public void impair(Collection<Link> over, String id, Impairment impairment) {
        List<PacketRule> rules = new ArrayList<>();
        List<Link> linkOfRule = new ArrayList<>();
        for (Link link : over)
            for (PacketRule rule : rulesFor(link, impairment)) {
                rules.add(rule);
                linkOfRule.add(link);
            }
        List<AppliedRule> inForce = fabric.apply(rules);
        for (int i = 0; i < inForce.size(); i++) applied.add(new Applied(linkOfRule.get(i), id, inForce.get(i)));
    }

    private List<PacketRule> rulesFor(Link link, Impairment impairment) {
        Endpoint from = hosts.apply(link.from()).endpoint();
        Endpoint to = hosts.apply(link.to()).endpoint();
        var requests = new PacketRule(from, to, Traffic.REQUESTS, OptionalInt.empty(), action(impairment));
        if (impairment instanceof Impairment.Delay) return List.of(requests);
        return List.of(requests, new PacketRule(to, from, Traffic.REPLIES, OptionalInt.empty(), action(impairment)));
    }

    private PacketAction action(Impairment impairment) {
        return switch (impairment) {
            case Impairment.Refusal _ -> new PacketAction.Reject();
            case Impairment.Resets _ -> new PacketAction.Reject();
            case Impairment.Silence _ -> new PacketAction.Drop();
            case Impairment.Delay it ->
                new PacketAction.Delay(
                        Duration.ofMillis(it.latencyMs()), Duration.ofMillis(it.jitterMs()), random.split());
            case Impairment.Throttle it -> new PacketAction.Throttle(it.rateKBps());
        };
    }

    private List<AppliedRule> rules(Predicate<Applied> wanted) {
        return applied.stream().filter(wanted).map(Applied::rule).toList();
    }

    @Override
    public void release(Collection<Link> over, String id, Impairment impairment) {
        fabric.release(rules(it -> it.id.equals(id) && over.contains(it.link)));
    }

    /** The fabric confirms each change of its rules, or else throws. */
    @Override
    public List<String> deviations() {
        return List.of();
    }

    @Override
    public int connections(Link link) {
        return hosts.apply(link.to()).connectionsFrom(hosts.apply(link.from()));
    }

    @Override
    public OptionalLong affectedPackets(Collection<Link> over) {
        return OptionalLong.of(rules(it -> over.contains(it.link)).stream()
                .mapToLong(AppliedRule::affected)
                .sum());
    }

    @Override
    public String whole() {
        return "are routed by " + fabric.routerName() + " again";
    }

    @Override
    public void close() {
        fabric.release(rules(_ -> true));
    }
}
