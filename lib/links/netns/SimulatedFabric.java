package links.netns;

import java.util.List;
import java.util.Optional;

/** The private network in a simulation, which is the simulator's own network. */
public final class SimulatedFabric implements Fabric {
    static final SimulatedFabric INSTANCE = new SimulatedFabric();

    private volatile boolean entered;

    private SimulatedFabric() {}

    /** Answers a {@link kit.Relaunch}: the case can start again in the same JVM. */
    public static void enter() {
        INSTANCE.entered = true;
    }

    @Override
    public Optional<String> unavailable() {
        return Optional.empty();
    }

    @Override
    public boolean isEntered() {
        return entered;
    }

    @Override
    public Optional<String> commandToJoin() {
        return Optional.empty();
    }

    @Override
    public List<VirtualHost> createHosts(List<String> nodeNames) {
        return nodeNames.stream().map(SimulatedHost::create).toList();
    }

    @Override
    public List<VirtualHost> hosts() {
        return SimulatedHost.all();
    }

    @Override
    public List<AppliedRule> apply(List<PacketRule> rules) {
        return rules.stream().map(SimulatedRule::apply).toList();
    }

    @Override
    public void release(List<AppliedRule> rules) {
        rules.forEach(AppliedRule::end);
    }

    @Override
    public String routerName() {
        return "the simulator";
    }
}
