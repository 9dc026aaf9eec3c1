package deploy;

import fault.Fault;
import fault.Impact;
import fault.Witness;
import java.util.List;
import java.util.Optional;
import links.TrafficWatch;
import netns.PacketRule;
import netns.Router;

/** Rules of the private network's router. Witnesses: the kernel lists them, and they count the packets that they affect. */
record PacketFault(String name, String target, List<PacketRule> rules) implements Fault {
    private long affected() {
        return rules.stream().mapToLong(PacketRule::affected).sum();
    }

    @Override
    public Impact watch() {
        return () -> Optional.of(TrafficWatch.NO_PACKETS).filter(_ -> affected() == 0);
    }

    @Override
    public Witness inject() {
        Router.get().add(rules);
        return new Witness("the kernel diverts " + rules.size() + " directions", () -> {
            Router.get().remove(rules);
            return affected() + " packets were affected";
        });
    }
}
