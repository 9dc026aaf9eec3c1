package netns;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import links.Carrier;
import links.Impairment;
import links.Link;

/** Carries links on the private network. A link has the packets of the connections that one host opens to another. */
public final class PacketCarrier implements Carrier {
    private final Function<String, VirtualHost> hosts;
    private final SplittableRandom random;
    /** Released ones stay, for their counts. */
    private final List<Applied> applied = new CopyOnWriteArrayList<>();

    private record Applied(Link link, String id, PacketRule rule) {}

    /** @param hosts by the names that links have for their ends */
    public PacketCarrier(Function<String, VirtualHost> hosts, SplittableRandom random) {
        this.hosts = hosts;
        this.random = random;
    }

    @Override
    public void impair(Collection<Link> over, String id, Impairment impairment) {
        for (Link link : over) {
            Endpoint from = hosts.apply(link.from()).endpoint();
            Endpoint to = hosts.apply(link.to()).endpoint();
            applied.add(
                    new Applied(link, id, new PacketRule(from, to, packet -> !packet.isReply(), effect(impairment))));
            if (!(impairment instanceof Impairment.Delay))
                applied.add(new Applied(link, id, new PacketRule(to, from, Packet::isReply, effect(impairment))));
        }
        Router.get().add(rules(it -> it.id.equals(id)));
    }

    private PacketEffect effect(Impairment impairment) {
        return switch (impairment) {
            case Impairment.Refusal _ -> PacketEffects.reject();
            case Impairment.Resets _ -> PacketEffects.reject();
            case Impairment.Silence _ -> PacketEffects.drop();
            case Impairment.Delay it ->
                PacketEffects.delay(
                        Duration.ofMillis(it.latencyMs()), Duration.ofMillis(it.jitterMs()), random.split());
            case Impairment.Throttle it -> PacketEffects.throttle(it.rateKBps());
        };
    }

    private List<PacketRule> rules(Predicate<Applied> wanted) {
        return applied.stream().filter(wanted).map(Applied::rule).toList();
    }

    @Override
    public void release(Collection<Link> over, String id, Impairment impairment) {
        Router.get().remove(rules(it -> it.id.equals(id) && over.contains(it.link)));
    }

    /** The router reads its rules back from the kernel at each change, and throws if they differ. */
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
                .mapToLong(PacketRule::affected)
                .sum());
    }

    @Override
    public String whole() {
        return "are routed by the kernel again";
    }

    @Override
    public void close() {
        Router.get().remove(rules(_ -> true));
    }
}
