package deploy;

import fault.Fault;
import fault.Impact;
import fault.Witness;
import java.util.List;
import java.util.Optional;
import links.TrafficWatch;
import links.netns.AppliedRule;
import links.netns.Fabric;
import links.netns.PacketRule;

/** Rules of the private network. Witnesses: its router confirms them, and they count the packets that they affect. */
final class PacketFault implements Fault {
    private final String name;
    private final String target;
    private final List<PacketRule> rules;
    private volatile List<AppliedRule> applied = List.of();

    PacketFault(String name, String target, List<PacketRule> rules) {
        this.name = name;
        this.target = target;
        this.rules = rules;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String target() {
        return target;
    }

    private long affected() {
        return applied.stream().mapToLong(AppliedRule::affected).sum();
    }

    @Override
    public Impact watch() {
        return () -> Optional.of(TrafficWatch.NO_PACKETS).filter(_ -> affected() == 0);
    }

    @Override
    public Witness inject() {
        Fabric fabric = Fabric.here();
        applied = fabric.apply(rules);
        return new Witness(fabric.routerName() + " diverts " + rules.size() + " directions", () -> {
            fabric.release(applied);
            return affected() + " packets were affected";
        });
    }
}
